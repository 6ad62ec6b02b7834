/// The stored form of keys and values, with JSON validation, compression and hashing. Also the
/// checks of secrets and of disk space that several modules share.
package concord.core.value;

/// The stored form of keys and values, with JSON validation, compression and hashing.
package concord.core.value;

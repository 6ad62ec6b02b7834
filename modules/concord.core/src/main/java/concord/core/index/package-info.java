/// The ordered index of the store: a B+ tree with one writer and lock-free readers.
package concord.core.index;

package org.testcontainers.containers;

/** A placeholder: all members are on loopback. */
public interface Network {
    static Network newNetwork() {
        return new Network() {};
    }
}

package io.etcd.jetcd.launcher;

/** The constant that the tests use from jetcd's launcher. */
public final class Etcd {
    public static final int ETCD_CLIENT_PORT = 2379;

    private Etcd() {}
}

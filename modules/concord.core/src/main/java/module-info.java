import org.jspecify.annotations.NullMarked;

/// The store and its API. Start with the package [concord.core].
///
/// This module contains the deterministic state machine and validates requests. It leaves
/// replication and persistence to the linked [concord.core.engine.Engine].
///
/// @uses concord.core.engine.EngineProvider the durable engine, normally `concord.raft`
/// @uses concord.core.server.EndpointProvider the servers that a launcher starts for a store
/// @uses concord.core.spi.ObserverProvider metrics, tracing and auditing, if linked
@NullMarked
@SuppressWarnings("module") // the targets of qualified exports are compiled later
module concord.core {
    requires transitive com.fasterxml.jackson.databind; // Value.json() hands out its tree model
    requires com.fasterxml.jackson.core; // objects are converted through its streams
    requires com.fasterxml.jackson.datatype.jdk8; // Optional in objects that are stored
    requires com.fasterxml.jackson.datatype.jsr310; // Instant, Duration and their like
    requires concord.jackson; // reads and writes JSON alike on all members, whatever they embed
    requires concord.re2j; // patterns from clients, matched in linear time
    requires static com.google.errorprone.annotations; // locks, checked at compile time only
    requires static java.sql; // its dates are converted if the application has them
    requires static transitive org.jspecify; // null contracts, checked at compile time only

    exports concord.core;
    exports concord.core.audit;
    exports concord.core.auth;
    exports concord.core.engine to
            concord.cli,
            concord.raft;
    exports concord.core.facade to
            concord.client,
            concord.etcd,
            concord.raft,
            concord.telemetry,
            concord.web;
    exports concord.core.file to
            concord.audit,
            concord.cli,
            concord.console,
            concord.raft,
            concord.web,
            org.apache.ratis;
    exports concord.core.hold to
            concord.etcd,
            concord.telemetry,
            concord.web;
    exports concord.core.log to
            concord.audit,
            concord.cli,
            concord.multicast,
            concord.raft,
            org.apache.ratis;
    exports concord.core.offline to
            concord.cli,
            concord.etcd;
    exports concord.core.recipe;
    exports concord.core.request to
            concord.audit,
            concord.client,
            concord.etcd,
            concord.json,
            concord.proto,
            concord.raft,
            concord.telemetry,
            concord.web;
    exports concord.core.server to
            concord.audit,
            concord.checks,
            concord.cli,
            concord.console,
            concord.etcd,
            concord.web;
    exports concord.core.spi;
    exports concord.core.thread to
            concord.raft;
    exports concord.core.value to
            concord.audit,
            concord.cli,
            concord.client,
            concord.console,
            concord.etcd,
            concord.json,
            concord.proto,
            concord.raft,
            concord.spring.boot.starter,
            concord.telemetry,
            concord.tls,
            concord.web;

    // An application's Jackson 2 or 3 serializes keys and values.
    opens concord.core.value to
            com.fasterxml.jackson.databind,
            tools.jackson.databind;

    uses concord.core.engine.EngineProvider;
    uses concord.core.server.EndpointProvider;
    uses concord.core.spi.ObserverProvider;

    // Internal: etcd's snapshots are read by the module that knows etcd's messages.
    uses concord.core.offline.EtcdReader;

    // Internal: through these two, the API reaches the member without importing it.
    uses concord.core.facade.MemberFactory;
    uses concord.core.value.SettingsSource;

    provides concord.core.facade.MemberFactory with
            concord.core.member.LocalMemberFactory;
    provides concord.core.value.SettingsSource with
            concord.core.member.ProviderSettings;
}

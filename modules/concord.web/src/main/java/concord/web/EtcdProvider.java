package concord.web;

import concord.core.Settings;
import concord.core.auth.Access;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/// Tells the HTTP API about etcd's API, whose module may be absent.
public interface EtcdProvider {

    /// A user of etcd's API, without its password.
    ///
    /// @param roles the names of its roles, which are etcd's and not those of tokens
    record Account(String name, List<String> roles) {}

    /// Returns the provider, if it is linked.
    static Optional<EtcdProvider> linked() {
        return ServiceLoader.load(EtcdProvider.class).findFirst();
    }

    /// Returns whether these settings open the etcd port.
    boolean isEnabled(Settings settings);

    /// Returns the users, sorted by name.
    ///
    /// @throws concord.core.ConcordException.Forbidden unless the caller is an admin
    List<Account> users(Access caller);
}

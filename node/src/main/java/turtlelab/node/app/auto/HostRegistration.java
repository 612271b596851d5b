package turtlelab.node.app.auto;

import java.io.IOException;
import java.util.List;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.RemoteKeySpace;
import turtlelab.common.membership.auto.AutoClusterKeys;

/**
 * A host's keys in the cluster, all under one lease: its name, its offer to be a member, its client
 * URLs. Registration is repeated, so a lost lease and its keys are restored soon after the next
 * keepalive. Single-threaded, except for {@link #keepAlive}.
 */
final class HostRegistration {
    private final HostConfig config;
    private final String hostId;
    private volatile long lease;
    private boolean claimed;
    private boolean offered;

    /**
     * Whether the last keepalive failed or found no lease. Only then must a poll check the lease.
     */
    private volatile boolean leaseSuspect;

    HostRegistration(HostConfig config, String hostId) {
        this.config = config;
        this.hostId = hostId;
    }

    /** Thrown when another process has registered the name. */
    static final class NameTakenException extends Exception {
        private static final long serialVersionUID = 1;

        NameTakenException(String name) {
            super("the name %s is in use by another host of this cluster: give each its own".formatted(name)
                    + " --hostname");
        }
    }

    /**
     * Ensures that the lease and the keys exist.
     *
     * @param offers whether the host currently offers to be a member
     */
    void register(RemoteKeySpace keys, boolean offers) throws IOException, GatewayException, NameTakenException {
        if (lease == 0 || (leaseSuspect && !keys.keepAlive(lease))) {
            lease = keys.grant(config.lease().toSeconds());
            claimed = false;
            offered = false;
        }
        if (!claimed) {
            claim(keys);
            claimed = true;
        }
        var wanted = offers && keys.get(AutoClusterKeys.REVOKED + config.name()).isEmpty();
        if (wanted && !offered) {
            offer(keys);
        } else if (!wanted && offered) {
            keys.delete(AutoClusterKeys.VOLUNTEER + config.name());
        }
        offered = wanted;
    }

    /** The host ID is persistent, so a host that was killed reclaims its own name at once. */
    private void claim(RemoteKeySpace keys) throws IOException, GatewayException, NameTakenException {
        var key = AutoClusterKeys.NAME + config.name();
        if (!keys.create(key, hostId, lease)) {
            lease = 0;
            throw new NameTakenException(config.name());
        }
        keys.put(key, hostId, lease);
    }

    private void offer(RemoteKeySpace keys) throws IOException, GatewayException {
        var name = config.name();
        if (!config.zone().isEmpty()) {
            keys.put(AutoClusterKeys.ZONE + name, config.zone(), lease);
        }
        keys.put(AutoClusterKeys.ENDPOINTS + name, joined(config.addresses().client()), lease);
        keys.put(AutoClusterKeys.VOLUNTEER + name, joined(config.addresses().peer()), lease);
    }

    private static String joined(List<String> urls) {
        return String.join(",", urls);
    }

    /** Only renews the lease, regardless of what the host is busy with. Thread-safe. */
    void keepAlive(RemoteKeySpace keys) throws IOException, GatewayException {
        var id = lease;
        if (id != 0) {
            var alive = false;
            try {
                alive = keys.keepAlive(id);
            } finally {
                leaseSuspect = !alive;
            }
        }
    }

    /** Withdraws the offer and keeps the name. */
    void withdraw(RemoteKeySpace keys) throws IOException, GatewayException {
        keys.delete(AutoClusterKeys.VOLUNTEER + config.name());
        offered = false;
    }

    /** Revokes the lease, which deletes all its keys. */
    void deregister(RemoteKeySpace keys) throws IOException, GatewayException {
        if (lease != 0) {
            keys.revoke(lease);
        }
    }
}

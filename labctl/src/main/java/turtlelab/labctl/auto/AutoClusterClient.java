package turtlelab.labctl.auto;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import turtlelab.common.client.ClientConfig;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.MembershipStatus;
import turtlelab.common.client.RemoteKeySpace;
import turtlelab.common.membership.auto.AutoClusterKeys;
import turtlelab.common.membership.auto.AutoClusterState;
import turtlelab.common.membership.auto.DecisionLogEntry;
import turtlelab.common.membership.auto.StoredKey;
import turtlelab.drivers.exec.LabException;

/** A client for the keys and members of an automatic cluster. Its errors are user-facing. */
public final class AutoClusterClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final GatewayCluster cluster;
    private final RemoteKeySpace keys;

    /** Connects through these client URLs. */
    public AutoClusterClient(List<String> clientUrls, ClientCredentials credentials) {
        cluster = new GatewayCluster(ClientConfig.of(clientUrls, TIMEOUT).with(credentials));
        keys = new RemoteKeySpace(cluster);
    }

    /**
     * The cluster's state at one moment.
     *
     * @param decision the leader's current decision; empty if no host has ever led
     */
    public record Snapshot(
            AutoClusterState state, MembershipStatus status, List<HostRow> hosts, Optional<DecisionLogEntry> decision) {
        /** A warning that this is not an automatic cluster; empty if hosts have volunteered. */
        public Optional<String> warning() {
            return hosts.isEmpty()
                    ? Optional.of("no host has ever volunteered here, so membership is not automatic:"
                            + " start hosts with `turtled --hostname NAME`")
                    : Optional.empty();
        }
    }

    private interface Call<T> {
        T run() throws IOException, GatewayException, InterruptedException;
    }

    public Snapshot snapshot() throws InterruptedException {
        return execute(() -> {
            var stored = stored();
            var status = MembershipStatus.of(cluster);
            var decision = stored.stream()
                    .filter(it -> it.key().equals(AutoClusterKeys.NOW))
                    .findFirst()
                    .flatMap(it -> DecisionLogEntry.read(it.value()));
            return new Snapshot(AutoClusterState.of(stored), status, HostRow.of(stored, status), decision);
        });
    }

    /** The newest decisions, oldest first. */
    public List<DecisionLogEntry> history(int max) throws InterruptedException {
        var all = execute(() -> keys.under(AutoClusterKeys.LOG).stream()
                .flatMap(it -> DecisionLogEntry.read(it.value()).stream())
                .toList());
        return all.subList(Math.max(0, all.size() - max), all.size());
    }

    /** Sets the desired number of members, in the key that mgmt uses. */
    public void size(int size) throws InterruptedException {
        put(AutoClusterKeys.SIZE_2016, "" + size);
    }

    public void pause(String reason) throws InterruptedException {
        put(AutoClusterKeys.PAUSED, reason);
    }

    public void resume() throws InterruptedException {
        delete(AutoClusterKeys.PAUSED);
    }

    /** Bars the host from membership until it is allowed to volunteer again. */
    public void revoke(String host) throws InterruptedException {
        put(AutoClusterKeys.REVOKED + host, "");
    }

    /** Makes the host eligible again, and clears its penalties. */
    public void volunteer(String host) throws InterruptedException {
        for (var mark : List.of(AutoClusterKeys.REVOKED, AutoClusterKeys.PENALTY, AutoClusterKeys.FLAPS)) {
            delete(mark + host);
        }
    }

    private void put(String key, String value) throws InterruptedException {
        execute(() -> {
            keys.put(key, value, 0);
            return key;
        });
    }

    private void delete(String key) throws InterruptedException {
        execute(() -> {
            keys.delete(key);
            return key;
        });
    }

    private List<StoredKey> stored() throws IOException, GatewayException {
        var stored = new ArrayList<StoredKey>();
        for (var prefix : List.of(AutoClusterKeys.MGMT, AutoClusterKeys.OWN)) {
            for (var item : keys.under(prefix)) {
                stored.add(new StoredKey(item.key(), item.value(), item.created(), item.modified()));
            }
        }
        return stored;
    }

    private static <T> T execute(Call<T> call) throws InterruptedException {
        try {
            return call.run();
        } catch (IOException | GatewayException e) {
            throw new LabException(
                    LabException.Kind.UNAVAILABLE,
                    (e instanceof GatewayException error && error.isDenied()
                                    ? "%s; set ETCDCTL_USER=root:PASSWORD"
                                    : "the cluster does not respond: %s; name a running member with --endpoints")
                            .formatted(e.getMessage()),
                    e);
        }
    }
}

package turtlelab.common.discovery;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import turtlelab.common.client.ClientConfig;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.RemoteKeySpace;

/**
 * A discovery registry in the v3 keys of any cluster, with etcd 3.6's layout: {@code
 * /_etcd/registry/TOKEN/_config/size} and {@code …/members/ID}. The size must be set before
 * bootstrap. Unlike etcd's client it never overwrites an entry when registering: a member that
 * returns without its data must not vote again.
 */
public final class V3DiscoveryRegistry implements DiscoveryRegistry {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final String ROOT = "/_etcd/registry/";
    private static final long NO_LEASE = 0;

    private final RemoteKeySpace keys;
    private final String root;

    /** Opens a token's registry in the cluster with these client URLs. */
    public V3DiscoveryRegistry(List<String> endpoints, String token, ClientCredentials credentials) {
        this.keys = new RemoteKeySpace(
                new GatewayCluster(ClientConfig.of(endpoints, TIMEOUT).with(credentials)));
        this.root = ROOT + token + "/";
    }

    private interface Call<T> {
        T run() throws IOException, GatewayException;
    }

    private static <T> T execute(Call<T> call) throws IOException, RegistryException {
        try {
            return call.run();
        } catch (GatewayException e) {
            throw new RegistryException(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public Optional<String> size() throws IOException, RegistryException {
        return execute(() -> keys.get(root + "_config/size")).map(RemoteKeySpace.Item::value);
    }

    @Override
    public DiscoveryListing list() throws IOException, RegistryException {
        var items = execute(() -> keys.under(root + "members/"));
        var entries = items.stream().map(this::entry).toList();
        var newest =
                items.stream().mapToLong(RemoteKeySpace.Item::modified).max().orElse(0);
        return new DiscoveryListing(entries, newest);
    }

    private DiscoveryEntry entry(RemoteKeySpace.Item item) {
        return new DiscoveryEntry(item.key().substring(key("").length()), item.value(), item.created());
    }

    private String key(String id) {
        return root + "members/" + id;
    }

    @Override
    public boolean create(String id, String value) throws IOException, RegistryException {
        return execute(() -> keys.get(key(id)).isEmpty() && keys.create(key(id), value, NO_LEASE));
    }

    @Override
    public void put(String id, String value) throws IOException, RegistryException {
        execute(() -> {
            keys.put(key(id), value, NO_LEASE);
            return id;
        });
    }

    @Override
    public boolean delete(String id) throws IOException, RegistryException {
        return execute(() -> {
            var existed = keys.get(key(id)).isPresent();
            keys.delete(key(id));
            return existed;
        });
    }

    /** Returns immediately; the caller polls twice a second. */
    @Override
    public void await(long index, Duration timeout) {}
}

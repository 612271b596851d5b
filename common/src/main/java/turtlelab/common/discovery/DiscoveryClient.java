package turtlelab.common.discovery;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.common.base.Clock;

/**
 * A client that registers one member of a new cluster as etcd does: check that it is not full,
 * register, check again, and wait for the others. An unreachable service is retried with
 * exponential backoff.
 */
public final class DiscoveryClient {
    private static final Logger LOG = LoggerFactory.getLogger(DiscoveryClient.class);
    private static final int MAX_DOUBLINGS = 8;
    private static final Duration WATCH_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private final DiscoveryRegistry registry;
    private final String service;
    private final Clock clock;
    private final int maxRetries;
    private int retries;

    /**
     * Creates the client.
     *
     * @param service the service, for the log
     * @param maxRetries while the service is unreachable
     */
    public DiscoveryClient(DiscoveryRegistry registry, String service, Clock clock, int maxRetries) {
        this.registry = registry;
        this.service = service;
        this.clock = clock;
        this.maxRetries = maxRetries;
    }

    /** A request to the service. */
    private interface Call<T> {
        T run() throws IOException, RegistryException;
    }

    /** Thrown when the service is still unreachable after all retries. */
    private static final class RetryLimitException extends Exception {
        private static final long serialVersionUID = 1;
    }

    /**
     * Registers.
     *
     * @param id of the member, in hexadecimal
     * @param value {@code name=url,name=url}
     */
    public RegistrationResult register(String id, String value) throws InterruptedException {
        try {
            return join(id, value);
        } catch (RegistryException e) {
            return new RegistrationResult.Unusable(String.valueOf(e.getMessage()));
        } catch (RetryLimitException _) {
            return new RegistrationResult.Unusable("discovery: too many retries");
        }
    }

    private RegistrationResult join(String id, String value)
            throws RegistryException, RetryLimitException, InterruptedException {
        var text = withRetries("cluster status check", registry::size);
        if (text.isEmpty()) {
            return new RegistrationResult.Unusable("discovery: size key not found");
        }
        if (!text.get().matches("[0-9]{1,4}") || Integer.parseInt(text.get()) == 0) {
            return new RegistrationResult.Unusable("discovery: size key is bad");
        }
        var size = Integer.parseInt(text.get());
        if (isFull(id, size)) {
            return new RegistrationResult.Full(size);
        }
        if (!withRetries("register", () -> registry.create(id, value))) {
            return new RegistrationResult.DuplicateId();
        }
        if (isFull(id, size)) {
            return new RegistrationResult.Full(size);
        }
        var members = awaitPeers(id, size);
        return names(members.initialCluster()) == size
                ? new RegistrationResult.Complete(members.initialCluster())
                : new RegistrationResult.DuplicateName();
    }

    private boolean isFull(String id, int size) throws RegistryException, RetryLimitException, InterruptedException {
        var listing = withRetries("cluster status check", registry::list);
        return listing.entries().size() >= size && !listing.first(size).has(id);
    }

    private DiscoveryListing awaitPeers(String id, int size)
            throws RegistryException, RetryLimitException, InterruptedException {
        var logged = new HashSet<String>();
        while (true) {
            var members = withRetries("waiting for other nodes", registry::list).first(size);
            for (var entry : members.entries()) {
                if (logged.add(entry.id())) {
                    var who = entry.id().equals(id) ? "self" : "peer";
                    LOG.info("found {} {} in the cluster", who, entry.id());
                }
            }
            var found = members.entries().size();
            if (found >= size) {
                LOG.info("found {} needed peer(s)", size);
                return members;
            }
            LOG.info("found {} peer(s), waiting for {} more", found, size - found);
            await(members.index());
        }
    }

    /** Falls back to polling if the service does not support waiting. */
    private void await(long index) throws InterruptedException {
        var begin = clock.nanos();
        try {
            registry.await(index, WATCH_TIMEOUT);
        } catch (IOException | RegistryException e) {
            LOG.debug("waiting at {} failed: {}", service, e.getMessage());
        }
        if (clock.since(begin).compareTo(POLL_INTERVAL) < 0) {
            clock.pause(POLL_INTERVAL);
        }
    }

    private <T> T withRetries(String what, Call<T> call)
            throws RegistryException, RetryLimitException, InterruptedException {
        while (true) {
            try {
                var result = call.run();
                retries = 0;
                return result;
            } catch (IOException e) {
                if (++retries > maxRetries) {
                    throw new RetryLimitException();
                }
                var pause = Duration.ofSeconds(1L << Math.min(retries, MAX_DOUBLINGS));
                LOG.info("{}: error connecting to {}, retrying in {}s", what, service, pause.toSeconds());
                LOG.debug("the discovery request failed", e);
                clock.pause(pause);
            }
        }
    }

    private static long names(String cluster) {
        return Arrays.stream(cluster.split(",", -1))
                .map(part -> part.replaceFirst("=.*", ""))
                .distinct()
                .count();
    }
}

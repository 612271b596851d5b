package turtlelab.labctl.lesson;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import turtlelab.classroom.lesson.check.ServedRequest;
import turtlelab.common.client.ClientConfig;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.Login;
import turtlelab.common.client.RangeQuery;
import turtlelab.common.client.RemoteKeySpace;
import turtlelab.common.client.RemoteTxn;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.cert.CertSubject;
import turtlelab.labctl.lab.LiveLab;

/** A reader of one node's keys, leases and permissions. Its reads of keys need no quorum. */
record StoreProbe(LiveLab lab, NodeSpec node) {
    /** The key that is written to measure the write latency. */
    static final String LATENCY_KEY = "lesson-probe";

    /** A limit or lease ID that tells our requests from the learner's in the log. */
    private static final int MARKER = 1_000_003;

    private static final int MAX_VALUE = 1000;
    private static final int MAX_LEASES = 20;
    private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(10);

    /** The current or an earlier version of a key. */
    record Version(String value, long modRevision, boolean leased) {}

    static boolean isOwn(ServedRequest request) {
        return request.content().contains(":" + MARKER)
                || request.content().startsWith("key:\"" + LATENCY_KEY + "\"");
    }

    /** Reads a key at this revision; 0 is the latest. */
    Optional<Version> get(String key, long revision) {
        return read(RangeQuery.of(key).at(revision))
                .flatMap(RemoteKeySpace.Items::first)
                .map(StoreProbe::version);
    }

    private static Version version(RemoteKeySpace.Item item) {
        var value = item.value();
        return new Version(
                value.substring(0, Math.min(value.length(), MAX_VALUE)),
                item.modified(),
                item.lease() != 0);
    }

    Optional<Long> count(String prefix) {
        return read(RangeQuery.ofPrefix(prefix).countOnly()).map(RemoteKeySpace.Items::count);
    }

    private Optional<RemoteKeySpace.Items> read(RangeQuery query) {
        return lab.client(node).call(it -> it.keys().read(marked(query))).toOptional();
    }

    private static RangeQuery marked(RangeQuery query) {
        return query.serializable().withLimit(MARKER);
    }

    /** The ID of the lease with the longest remaining TTL, as etcdctl prints it. */
    Optional<String> longestLease() {
        var client = lab.client(node);
        var remaining = new HashMap<Long, Long>();
        var leases = client.call(it -> it.keys().leases()).toOptional().orElse(List.of());
        for (long lease : leases.subList(0, Math.min(leases.size(), MAX_LEASES))) {
            client.call(it -> it.keys().timeToLive(lease))
                    .toOptional()
                    .ifPresent(ttl -> remaining.put(lease, ttl));
        }
        return remaining.keySet().stream()
                .max(Comparator.comparing(remaining::get))
                .map("%016x"::formatted);
    }

    /**
     * Tests a permission. A transaction needs those of both branches, so nothing is written.
     *
     * @param probe {@code USER:PASSWORD read|write KEY}
     */
    String access(String probe) {
        var words = probe.split(" ", -1);
        var operation =
                words[1].equals("read")
                        ? new RemoteTxn().read(marked(RangeQuery.of(words[2])))
                        : new RemoteTxn().put(words[2], "", MARKER);
        var credentials =
                ClientCredentials.of(lab.tls(CertSubject.CLIENT_NO_CN), Login.parse(words[0]));
        var gateway =
                new GatewayCluster(
                        ClientConfig.of(List.of(lab.endpoint(node)), LOGIN_TIMEOUT)
                                .with(credentials));
        try {
            gateway.keys().checkPermissions(operation);
            return "allowed";
        } catch (GatewayException e) {
            return e.isDenied() ? "denied" : "failed";
        } catch (IOException _) {
            return "failed";
        }
    }
}

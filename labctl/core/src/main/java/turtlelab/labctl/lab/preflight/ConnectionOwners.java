package turtlelab.labctl.lab.preflight;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import turtlelab.common.base.Clock;
import turtlelab.common.host.Lsof;
import turtlelab.common.host.ProcSockets;

/**
 * An index from loopback connections to the processes that opened them. Thread-safe.
 *
 * <p>Seven etcd nodes have hundreds of peer connections, and the relay looks all of them up when
 * the first fault begins. One scan of {@code /proc} therefore serves all callers.
 */
public final class ConnectionOwners {
    /** Short enough that no other process has reused the same pair of ports. */
    private static final Duration MAX_AGE = Duration.ofSeconds(2);

    /** A table that changes while it is read may skip a line. */
    private static final int MAX_SCANS = 3;

    private static final int IPV4_ENDPOINT_LENGTH = "0100007F:0050".length();

    private final Supplier<List<Long>> pids;
    private final Clock clock;
    private volatile Scan latest = new Scan(0, 0, Map.of());

    private record Scan(long number, long nanos, Map<String, Long> owners) {}

    /** An index of the connections of these processes. */
    public ConnectionOwners(Supplier<List<Long>> pids, Clock clock) {
        this.pids = pids;
        this.clock = clock;
    }

    /** The pid of the process that has connected from one address to the other. */
    public Optional<Long> find(InetSocketAddress from, InetSocketAddress to) {
        if (!ProcSockets.areListed()) {
            return Lsof.pids(from, "ESTABLISHED").stream()
                    .filter(pids.get()::contains)
                    .findFirst();
        }
        var connection = ProcSockets.encode(from) + ProcSockets.encode(to);
        var scan = latest;
        var owner =
                clock.since(scan.nanos()).compareTo(MAX_AGE) < 0 ? scan.owners().get(connection) : null;
        for (long last = scan.number() + MAX_SCANS; owner == null && scan.number() < last; ) {
            scan = scanAfter(scan);
            owner = scan.owners().get(connection);
        }
        return Optional.ofNullable(owner);
    }

    private synchronized Scan scanAfter(Scan known) {
        if (latest.number() == known.number()) {
            var owners = readOwners();
            latest = new Scan(known.number() + 1, clock.nanos(), owners);
        }
        return latest;
    }

    private Map<String, Long> readOwners() {
        var byFile = new HashMap<String, Long>();
        for (var pid : pids.get()) {
            ProcSockets.filesOf(pid).forEach(file -> byFile.put(file, pid));
        }
        var owners = new HashMap<String, Long>();
        for (var row : ProcSockets.rows(it -> byFile.containsKey(it.file())).toList()) {
            owners.put(ipv4(row.local()) + ipv4(row.remote()), byFile.get(row.file()));
        }
        return owners;
    }

    /** Java's sockets are listed with IPv4-mapped IPv6 addresses. */
    private static String ipv4(String endpoint) {
        return endpoint.substring(endpoint.length() - IPV4_ENDPOINT_LENGTH);
    }
}

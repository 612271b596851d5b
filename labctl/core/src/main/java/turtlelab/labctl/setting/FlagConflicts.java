package turtlelab.labctl.setting;

import java.util.Map;
import java.util.Optional;

/** A check for values that are valid alone but not together: etcd refuses to start with them. */
final class FlagConflicts {

    private static final long MIN_HEARTBEATS = 5;
    private static final long MAX_ELECTION_MILLIS = 50_000;

    private FlagConflicts() {}

    /** Returns the conflict in a node's variables and its fix, or empty if there is none. */
    static Optional<String> find(Map<String, String> variables) {
        return timers(variables).or(() -> compaction(variables)).or(() -> leases(variables));
    }

    private static Optional<String> leases(Map<String, String> variables) {
        var name = "ETCD_EXPERIMENTAL_ENABLE_LEASE_CHECKPOINT";
        return "true".equals(variables.get(name + "_PERSIST")) && !"true".equals(variables.get(name))
                ? Optional.of("experimental-enable-lease-checkpoint-persist needs experimental-enable-lease-checkpoint:"
                        + " set both")
                : Optional.empty();
    }

    private static Optional<String> timers(Map<String, String> variables) {
        long heartbeat = Long.parseLong(variables.getOrDefault("ETCD_HEARTBEAT_INTERVAL", "100"));
        long election = Long.parseLong(variables.getOrDefault("ETCD_ELECTION_TIMEOUT", "1000"));
        if (election > MAX_ELECTION_MILLIS) {
            return Optional.of("election-timeout is %d ms: use 50s at most".formatted(election));
        }
        return heartbeat > election / MIN_HEARTBEATS
                ? Optional.of("election-timeout (%d ms) must be five times heartbeat-interval (%d ms) or more: set both"
                        .formatted(election, heartbeat))
                : Optional.empty();
    }

    private static Optional<String> compaction(Map<String, String> variables) {
        var retention = variables.getOrDefault("ETCD_AUTO_COMPACTION_RETENTION", "0");
        boolean byRevision =
                variables.getOrDefault("ETCD_AUTO_COMPACTION_MODE", "").equals("revision");
        return byRevision && !retention.matches("[0-9]+")
                ? Optional.of(("auto-compaction-retention is a time (%s),"
                                + " but with auto-compaction-mode=revision it is a number of revisions")
                        .formatted(retention))
                : Optional.empty();
    }
}

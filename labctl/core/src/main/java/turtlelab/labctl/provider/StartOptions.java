package turtlelab.labctl.provider;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The options of an unusual start.
 *
 * @param dataFrom a restored data directory, of which the one node gets a copy first
 */
public record StartOptions(Mode mode, Optional<Path> dataFrom) {
    public static final StartOptions UNCOMPARED = new StartOptions(Mode.UNCOMPARED, Optional.empty());

    /** The cluster that the started nodes are meant to form. */
    public enum Mode {
        /** They must form one cluster with the running nodes, and have its data. */
        NORMAL,
        /** They are not compared afterwards, because the caller times the start or expects a split. */
        UNCOMPARED,
        /** The same as {@link #NORMAL}, after each etcd has built its database again from its WAL. */
        FROM_WAL,
        /** The one node becomes a cluster of its own, after permanent quorum loss. */
        FORCE_NEW_CLUSTER
    }

    /** The options of {@code labctl start} that ask for this. */
    String describe() {
        var flag = switch (mode) {
            case NORMAL, UNCOMPARED -> "";
            case FROM_WAL -> "--from-wal ";
            case FORCE_NEW_CLUSTER -> "--force-new-cluster ";
        };
        return flag + dataFrom.map(it -> "--data-from " + it).orElse("");
    }
}

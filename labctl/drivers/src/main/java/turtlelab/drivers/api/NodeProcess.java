package turtlelab.drivers.api;

import java.util.Optional;
import turtlelab.common.host.ProcessIdentity;
import turtlelab.common.host.ProcessTable;

/**
 * The current state of a node's daemon process.
 *
 * @param residentBytes resident memory (RSS), 0 if unknown
 * @param traced whether a tracer, such as strace, is attached
 */
public record NodeProcess(long pid, boolean paused, long residentBytes, boolean traced) {

    /** A process without a tracer. */
    public NodeProcess(long pid, boolean paused, long residentBytes) {
        this(pid, paused, residentBytes, false);
    }

    /** The process with this identity on this host, if it is alive. */
    public static Optional<NodeProcess> findOnHost(ProcessIdentity identity) {
        return ProcessTable.OF_HOST
                .find(identity)
                .map(it -> new NodeProcess(it.pid(), it.paused(), it.residentBytes(), it.traced()));
    }
}

package turtlelab.etcdctl.context;

import java.util.List;

/**
 * A runner of {@code turtled snapshot}, since only the node knows the formats of snapshots and data
 * directories.
 */
public interface SnapshotRunner {
    /** Used when turtled cannot be found. */
    SnapshotRunner NONE = _ -> new Result(false, "", "Error: snapshots are read by turtled, which was not found");

    /** The outcome and the output of a run. */
    record Result(boolean succeeded, String out, String err) {}

    /** Runs it to completion with these arguments after {@code snapshot}. */
    Result run(List<String> args);
}

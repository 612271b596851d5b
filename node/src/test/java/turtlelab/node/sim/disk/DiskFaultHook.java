package turtlelab.node.sim.disk;

import java.io.IOException;

/** A hook before each disk operation. If it throws, the operation is not performed. */
@FunctionalInterface
public interface DiskFaultHook {
    DiskFaultHook NONE = _ -> {};

    void before(String operation) throws IOException;
}

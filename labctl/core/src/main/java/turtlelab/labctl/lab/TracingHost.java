package turtlelab.labctl.lab;

import java.util.Optional;
import turtlelab.common.host.HostSystem;
import turtlelab.common.host.ProgramSearch;
import turtlelab.common.host.PtraceScope;

/** The facts about a host that decide whether strace can inject disk faults into its etcd processes. */
public record TracingHost(HostSystem system, boolean hasStrace, PtraceScope scope) {

    private static final String ALTERNATIVES = "use the engine turtled, or etcd on machines (`--driver vagrant`)";

    public static TracingHost ofThisMachine() {
        return new TracingHost(
                HostSystem.current(),
                ProgramSearch.of(System.getenv()).find("strace").isPresent(),
                PtraceScope.ofThisProcess());
    }

    /** Why it cannot, and what to do instead; empty if it can. */
    public Optional<String> findObstacle() {
        if (system != HostSystem.LINUX) {
            return Optional.of("etcd's disk faults need strace, which only Linux has: " + ALTERNATIVES);
        }
        if (scope == PtraceScope.NONE) {
            return Optional.of("etcd's disk faults need strace, which this host forbids"
                    + " (kernel.yama.ptrace_scope is above 1): " + ALTERNATIVES);
        }
        return hasStrace
                ? Optional.empty()
                : Optional.of("etcd's disk faults need `strace` on the PATH: install that package, or " + ALTERNATIVES);
    }

    /** Whether strace can attach only to a node that has allowed it at its start. */
    boolean needsPermission() {
        return hasStrace && scope == PtraceScope.RESTRICTED;
    }
}

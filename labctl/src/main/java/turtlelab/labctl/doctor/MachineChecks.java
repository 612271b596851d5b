package turtlelab.labctl.doctor;

import java.util.List;
import turtlelab.common.host.ProcFields;
import turtlelab.common.host.ProcFs;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.preflight.AddressCheck;
import turtlelab.labctl.lab.preflight.Diagnostic;
import turtlelab.labctl.lab.preflight.ResourceCheck;

/** Doctor checks of the host's Java version, disk, memory and file descriptors. */
record MachineChecks(LiveLab lab) {

    private static final int MIN_JAVA = 25;
    private static final long MIN_FILES = 1024;

    List<Diagnostic> findings() {
        var resources = new ResourceCheck(lab);
        var nodes = lab.spec().nodes();
        int idle = (int) nodes.stream().filter(node -> !runsHere(node)).count();
        var memory = resources.memory(idle, nodes.size());
        return List.of(java(), resources.disk(idle), memory, files());
    }

    /** A running node already holds its resources. */
    private boolean runsHere(NodeSpec node) {
        return new AddressCheck(lab).isLocal(node) && lab.process(node).isPresent();
    }

    private static Diagnostic java() {
        var version = Runtime.version();
        return version.feature() >= MIN_JAVA
                ? Diagnostic.ok("Java " + version)
                : Diagnostic.problem(
                        "Java " + version + " is too old",
                        "install Java %d, or point TURTLE_JAVA_HOME at it".formatted(MIN_JAVA));
    }

    private static Diagnostic files() {
        var limit = ProcFields.number(ProcFs.ofSelf("limits"), "Max open files");
        if (limit.isEmpty()) {
            return Diagnostic.ok("open files: no limit known");
        }
        var what = "open files: %d per process".formatted(limit.getAsLong());
        return limit.getAsLong() >= MIN_FILES
                ? Diagnostic.ok(what)
                : Diagnostic.problem(what, "raise it: ulimit -n " + MIN_FILES);
    }
}

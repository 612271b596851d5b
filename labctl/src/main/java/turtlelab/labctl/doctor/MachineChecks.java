package turtlelab.labctl.doctor;

import java.nio.file.Path;
import java.util.List;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.room.Addresses;
import turtlelab.labctl.lab.room.Finding;
import turtlelab.labctl.lab.room.Labelled;
import turtlelab.labctl.lab.room.Supplies;

/**
 * Doctor checks of the host's Java version, disk, memory and file descriptors.
 */
record MachineChecks(LiveLab lab) {

    private static final int LEAST_JAVA = 25;
    private static final long LEAST_FILES = 1024;

    List<Finding> findings() {
        var supplies = new Supplies(lab);
        var nodes = lab.lab().nodes();
        int idle = (int) nodes.stream().filter(node -> !runsHere(node)).count();
        var memory = supplies.memory(idle, nodes.size());
        return List.of(java(), supplies.disk(idle), memory, files());
    }

    /**
 * A running node already holds its resources.
 */
    private boolean runsHere(NodeSpec node) {
        return new Addresses(lab).isHere(node) && lab.process(node).isPresent();
    }

    private static Finding java() {
        var version = Runtime.version();
        return version.feature() >= LEAST_JAVA
                ? Finding.ok("Java " + version)
                : Finding.problem(
                        "Java " + version + " is too old",
                        "install Java %d, or point TURTLE_JAVA_HOME at it"
                                .formatted(LEAST_JAVA));
    }

    private static Finding files() {
        var limit = Labelled.number(Path.of("/proc/self/limits"), "Max open files");
        if (limit.isEmpty()) {
            return Finding.ok("open files: no limit known");
        }
        var what = "open files: %d per process".formatted(limit.getAsLong());
        return limit.getAsLong() >= LEAST_FILES
                ? Finding.ok(what)
                : Finding.problem(what, "raise it: ulimit -n " + LEAST_FILES);
    }
}

package turtlelab.labctl.lab.action;

import java.time.Duration;
import java.util.List;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.api.MachineState;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.NodeData;
import turtlelab.labctl.lab.NodeLog;
import turtlelab.labctl.render.ProgressReporter;

/** The steps that take a node out of the lab once it is no member. Its data and its log stay in the lab's folder. */
record NodeRetirement(LiveLab lab, ProgressReporter progress) {

    /** The number of log lines that are saved from a node that leaves the lab. */
    static final int KEPT_LINES = 10_000;

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    /** Safe to repeat. The node stays in the lab's record until all else is done. */
    void run(NodeSpec node) throws InterruptedException {
        if (lab.driver().machineState(node).kind() == MachineState.Kind.OFF) {
            progress.stage(node.name(), "booting, to fetch its data");
            lab.create(List.of(node), progress::note);
        }
        try {
            new StopAction(lab, progress, STOP_TIMEOUT).runOrKill(List.of(node));
            keepFiles(node);
        } catch (MachineLostException e) {
            if (lab.driver().machineState(node).exists()) {
                throw new LabException(
                        e.kind(),
                        "%s%n`labctl remove %s` continues once its machine responds or is destroyed."
                                .formatted(e.getMessage(), node.name()),
                        e);
            }
            progress.note("the machine %s cannot be reached, so its data is not kept".formatted(node.name()));
        }
        if (lab.driver() instanceof MachineDriver) {
            progress.note("destroying the machine %s with its disk".formatted(node.name()));
        }
        lab.remove(node);
        lab.faultDaemon().wake(); // its relay frees the node's ports
        progress.stage(node.name(), "removed from the lab");
    }

    private void keepFiles(NodeSpec node) {
        var log = new NodeLog(lab, node).findLast(KEPT_LINES).orElse(List.of());
        if (!log.isEmpty()) {
            lab.folder().saveLog(node.name(), log);
        }
        var data = NodeData.of(lab, node);
        data.setAside();
        if (data.hasOldCopy()) {
            var kept = data.moveOldCopyTo(lab.folder().removedData(node.name()));
            progress.note("the data of %s is kept in %s".formatted(node.name(), kept));
        }
    }
}

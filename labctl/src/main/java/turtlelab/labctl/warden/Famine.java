package turtlelab.labctl.warden;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.labctl.fault.kind.Climate;
import turtlelab.labctl.fault.kind.Kind;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Signal;

/**
 * A throttler of nodes' CPU time: one thread per node repeatedly pauses and resumes it.
 */
final class Famine {

    private static final long BEAT_MILLIS = 500;

    private final Map<NodeSpec, Thread> threads = new HashMap<>();
    private Climate climate = new Climate(List.of(), 0);

    /**
 * After this returns, no signal is sent that contradicts these faults.
 */
    synchronized void set(LiveLab lab, Climate next) {
        climate = next;
        threads.values().removeIf(it -> !it.isAlive());
        for (var node : lab.lab().nodes()) {
            if (hunger(node) > 0) {
                threads.computeIfAbsent(
                        node,
                        _ ->
                                Thread.ofPlatform()
                                        .daemon()
                                        .name("cpu-throttle")
                                        .start(() -> starve(lab, node)));
            }
        }
    }

    private void starve(LiveLab lab, NodeSpec node) {
        try {
            for (double share = hunger(node); share > 0; share = hunger(node)) {
                signal(lab, node, Signal.STOP);
                lab.time().pause(Duration.ofMillis(Math.round(share * BEAT_MILLIS)));
                signal(lab, node, Signal.CONT);
                lab.time().pause(Duration.ofMillis(Math.round((1 - share) * BEAT_MILLIS)));
            }
        } catch (InterruptedException | LabFailure _) { // the next reconciliation restarts the thread
            return;
        }
    }

    private synchronized double hunger(NodeSpec node) {
        return climate.hunger(node.name());
    }

    private synchronized void signal(LiveLab lab, NodeSpec node, Signal signal) {
        boolean wanted =
                signal == Signal.STOP
                        ? hunger(node) > 0
                        : !climate.nodes(Kind.PAUSE::equals).contains(node.name());
        if (wanted) {
            lab.signal(node, signal);
        }
    }
}

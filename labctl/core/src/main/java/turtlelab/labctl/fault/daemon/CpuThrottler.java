package turtlelab.labctl.fault.daemon;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fault.model.EffectiveFaults;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Signal;

/** A throttler of nodes' CPU time: one thread per node repeatedly pauses and resumes it. */
final class CpuThrottler {

    private static final long PERIOD_MILLIS = 500;

    private final Map<NodeSpec, Thread> threads = new HashMap<>();
    private EffectiveFaults faults = new EffectiveFaults(List.of(), 0);

    /** After this returns, no signal is sent that contradicts these faults. */
    synchronized void set(LiveLab lab, EffectiveFaults next) {
        faults = next;
        threads.values().removeIf(it -> !it.isAlive());
        for (var node : lab.spec().nodes()) {
            if (pausedShare(node) > 0) {
                threads.computeIfAbsent(
                        node,
                        _ -> Thread.ofPlatform().daemon().name("cpu-throttle").start(() -> throttle(lab, node)));
            }
        }
    }

    private void throttle(LiveLab lab, NodeSpec node) {
        try {
            for (double share = pausedShare(node); share > 0; share = pausedShare(node)) {
                signal(lab, node, Signal.STOP);
                lab.time().pause(Duration.ofMillis(Math.round(share * PERIOD_MILLIS)));
                signal(lab, node, Signal.CONT);
                lab.time().pause(Duration.ofMillis(Math.round((1 - share) * PERIOD_MILLIS)));
            }
        } catch (InterruptedException | LabException _) { // the next reconciliation restarts the thread
            return;
        }
    }

    private synchronized double pausedShare(NodeSpec node) {
        return faults.throttleRatio(node.name());
    }

    private synchronized void signal(LiveLab lab, NodeSpec node, Signal signal) {
        boolean wanted = signal == Signal.STOP
                ? pausedShare(node) > 0
                : !faults.nodes(FaultKind.PAUSE::equals).contains(node.name());
        if (wanted) {
            lab.signal(node, signal);
        }
    }
}

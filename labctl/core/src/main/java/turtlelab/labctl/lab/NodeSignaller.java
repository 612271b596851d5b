package turtlelab.labctl.lab;

import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;

/** A sender of signals to the daemon of one node. */
record NodeSignaller(LiveLab lab, NodeSpec node) {
    /** Returns whether the node had a daemon. */
    boolean send(Signal signal) {
        var process = lab.process(node);
        if (process.isEmpty()) {
            return false;
        }
        if (signal == Signal.TERM || signal == Signal.KILL) {
            new SignalRecord(lab.folder(), node).recordEnd(process.get().pid());
        }
        var output = lab.driver().signal(node, process.get(), signal.name());
        if (!output.succeeded() && lab.process(node).isPresent()) {
            throw LabException.unavailable("%s cannot be signalled: %s"
                    .formatted(node.name(), output.err().strip()));
        }
        if (signal == Signal.KILL) {
            new DiskTracer(lab, node).detach(process.get());
        }
        return true;
    }
}

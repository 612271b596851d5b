package turtlelab.labctl.lab.action;

import java.util.List;
import java.util.Optional;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.CtrlCHandler;
import turtlelab.labctl.lab.LiveLab;

/** A setting that a node gets for one start, and that is then taken out of its file again. */
record OneTimeSetting(String variable, String value) {

    /** Starts the stopped node, and waits until it is healthy. */
    void start(LiveLab lab, NodeSpec node, HealthWaiter waiter) throws InterruptedException {
        var original = lab.conf(node);
        var settings = lab.settings(node);
        settings.write(original.with(variable, Optional.of(value)));
        try (var _ = CtrlCHandler.interruptsThisThread(() -> {})) {
            try {
                lab.launch(node);
                waiter.await(List.of(node));
            } finally {
                settings.write(original);
                settings.recordLaunch();
            }
        }
    }
}

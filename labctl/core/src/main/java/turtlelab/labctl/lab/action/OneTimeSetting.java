package turtlelab.labctl.lab.action;

import java.util.LinkedHashMap;
import java.util.List;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.CtrlCHandler;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.NodeConf;

/** A setting that a node gets for one start, and that is then taken out of its file again. */
record OneTimeSetting(String variable, String value) {

    /** Starts the stopped node, and waits until it is healthy. */
    void start(LiveLab lab, NodeSpec node, HealthWaiter waiter) throws InterruptedException {
        var original = lab.conf(node);
        var changed = new LinkedHashMap<>(original.settings());
        changed.put(variable, value);
        var file = lab.driver().location(node).conf();
        var shell = lab.driver().shell(node);
        shell.write(file, new NodeConf(changed).render());
        try (var _ = CtrlCHandler.interruptsThisThread(() -> {})) {
            try {
                lab.launch(node);
                waiter.await(List.of(node));
            } finally {
                shell.write(file, original.render());
                lab.settings(node).recordLaunch();
            }
        }
    }
}

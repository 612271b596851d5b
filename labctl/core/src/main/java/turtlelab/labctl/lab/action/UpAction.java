package turtlelab.labctl.lab.action;

import java.time.Duration;
import turtlelab.drivers.api.DriverCapability;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.RelayMode;
import turtlelab.labctl.render.ProgressReporter;

/** An idempotent action that brings up a healthy cluster: it provisions the missing nodes, and starts all. */
public final class UpAction {

    private final LiveLab lab;
    private final ProgressReporter progress;
    private final Duration timeout;

    /** Creates the action with this timeout for the start. */
    public UpAction(LiveLab lab, ProgressReporter progress, Duration timeout) {
        this.lab = lab;
        this.progress = progress;
        this.timeout = timeout;
    }

    /** Creates and starts the whole lab; existing parts are left unchanged. */
    public void run() throws InterruptedException {
        new ProvisionAction(lab, progress).run();
        start();
    }

    /** The same with relayed links for fault injection, if the driver has a relay. */
    public void run(RelayMode relayMode) throws InterruptedException {
        new ProvisionAction(lab, progress).run();
        if (lab.driver().capabilities().contains(DriverCapability.RELAY)) {
            lab.faultDaemon().setRelayMode(relayMode);
        }
        start();
    }

    private void start() throws InterruptedException {
        new StartAction(lab, progress, timeout).run(lab.spec().nodes());
    }
}

package turtlelab.labctl.lab.action;

import java.time.Duration;
import java.util.List;
import turtlelab.drivers.api.Capability;
import turtlelab.drivers.api.MachineLost;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.join.base.InParallel;
import turtlelab.labctl.lab.Bootstrap;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Relayed;
import turtlelab.labctl.lab.room.Room;
import turtlelab.labctl.render.Progress;

/**
 * An idempotent action that brings up a healthy cluster: preflight, prepare, record, create, provision, start. A first run that fails before any node is created leaves nothing behind.
 */
public final class Up {

    private final LiveLab lab;
    private final Progress progress;
    private final Duration limit;

    /**
 * Creates the action with this timeout for the start.
 */
    public Up(LiveLab lab, Progress progress, Duration limit) {
        this.lab = lab;
        this.progress = progress;
        this.limit = limit;
    }

    /**
 * Creates and starts the whole lab; existing parts are left unchanged.
 */
    public void run() throws InterruptedException {
        provide();
        start();
    }

    /**
 * The same with relayed links for fault injection, if the driver has a relay.
 */
    public void run(Relayed relayed) throws InterruptedException {
        provide();
        if (lab.driver().capabilities().contains(Capability.RELAY)) {
            lab.lodge().relay(relayed);
        }
        start();
    }

    /** Everything but the start. */
    void provide() throws InterruptedException {
        if (lab.folder().raised().isEmpty()) {
            new Room(lab).check(lab.lab().nodes());
        }
        lab.prepare(progress::note);
        boolean isFirst = !lab.folder().exists();
        lab.folder().record(lab.lab());
        var missing = isFirst ? createOrUndo() : create();
        InParallel.forEach(missing, this::provision);
    }

    private void start() throws InterruptedException {
        new Start(lab, progress, limit).run(lab.lab().nodes());
    }

    /**
 * Rolls back if the nodes cannot be created.
 */
    private List<NodeSpec> createOrUndo() throws InterruptedException {
        try {
            return create();
        } catch (RuntimeException e) {
            undo(e);
            throw e;
        }
    }

    /**
 * Partly created machines stay recorded, so that the next run continues with them.
 */
    private void undo(RuntimeException why) {
        try {
            if (!lab.driver().findsNodes()) {
                lab.destroy(lab.lab().nodes());
                lab.folder().forget();
            }
        } catch (RuntimeException e) {
            why.addSuppressed(e);
        }
    }

    private List<NodeSpec> create() throws InterruptedException {
        var missing = missing();
        if (!missing.isEmpty()) {
            lab.create(missing, progress::note);
            missing.forEach(node -> progress.stage(node.name(), "created"));
        }
        return missing;
    }

    /**
 * The nodes that are unprovisioned or whose machines are unreachable.
 */
    private List<NodeSpec> missing() throws InterruptedException {
        var nodes = lab.lab().nodes();
        var ready = InParallel.map(nodes, this::isReady);
        return nodes.stream().filter(node -> !ready.get(nodes.indexOf(node))).toList();
    }

    private boolean isReady(NodeSpec node) {
        try {
            return lab.isProvisioned(node);
        } catch (MachineLost _) {
            return false;
        }
    }

    private void provision(NodeSpec node) {
        lab.provision(node, Bootstrap.founding(lab.lab(), lab.driver()));
        progress.stage(node.name(), "provisioned");
    }
}

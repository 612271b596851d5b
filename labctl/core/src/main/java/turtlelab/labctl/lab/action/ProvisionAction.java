package turtlelab.labctl.lab.action;

import java.util.List;
import java.util.function.Function;
import turtlelab.common.base.InParallel;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.BootstrapConfig;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.preflight.LabPreflight;
import turtlelab.labctl.render.ProgressReporter;

/**
 * An idempotent action that makes a lab ready to start: preflight, prepare, record, create, provision. A first run that
 * fails before any node is created leaves nothing behind.
 */
public final class ProvisionAction {
    private final LiveLab lab;
    private final ProgressReporter progress;

    private final Function<NodeSpec, BootstrapConfig> bootstrap;

    /** Creates the action for nodes that bootstrap one cluster together. */
    ProvisionAction(LiveLab lab, ProgressReporter progress) {
        this(lab, progress, _ -> BootstrapConfig.newCluster(lab.spec(), lab.driver()));
    }

    public ProvisionAction(LiveLab lab, ProgressReporter progress, Function<NodeSpec, BootstrapConfig> bootstrap) {
        this.bootstrap = bootstrap;
        this.lab = lab;
        this.progress = progress;
    }

    /** Creates and provisions the missing nodes, and starts none. */
    public void run() throws InterruptedException {
        if (lab.folder().recorded().isEmpty()) {
            new LabPreflight(lab).check(lab.spec().nodes());
        }
        lab.prepare(progress::note);
        lab.engine().versionWarnings().forEach(progress::note);
        boolean isFirst = !lab.folder().exists();
        lab.folder().record(lab.spec());
        var missing = isFirst ? createOrUndo() : create();
        InParallel.forEach(missing, this::provision);
    }

    /** Rolls back if the nodes cannot be created. */
    private List<NodeSpec> createOrUndo() throws InterruptedException {
        try {
            return create();
        } catch (RuntimeException e) {
            undo(e);
            throw e;
        }
    }

    /** Partly created machines stay recorded, so that the next run continues with them. */
    private void undo(RuntimeException cause) {
        try {
            if (!lab.driver().hasExternalNodes()) {
                lab.destroy(lab.spec().nodes());
                lab.folder().clear();
            }
        } catch (RuntimeException e) {
            cause.addSuppressed(e);
        }
    }

    private List<NodeSpec> create() throws InterruptedException {
        var missing = missing();
        if (!missing.isEmpty()) {
            var existing = missing.stream()
                    .filter(node -> lab.driver().machineState(node).exists())
                    .toList();
            lab.create(missing, progress::note);
            missing.forEach(node -> progress.stage(node.name(), existing.contains(node) ? "booted" : "created"));
        }
        return missing;
    }

    /** The nodes that are unprovisioned or whose machines are unreachable. */
    private List<NodeSpec> missing() throws InterruptedException {
        var nodes = lab.spec().nodes();
        var ready = InParallel.map(nodes, this::isReady);
        return nodes.stream().filter(node -> !ready.get(nodes.indexOf(node))).toList();
    }

    private boolean isReady(NodeSpec node) {
        try {
            return lab.isProvisioned(node);
        } catch (MachineLostException _) {
            return false;
        }
    }

    private void provision(NodeSpec node) {
        lab.engine().install(node, progress);
        lab.provision(node, bootstrap.apply(node));
        progress.stage(node.name(), "provisioned");
    }
}

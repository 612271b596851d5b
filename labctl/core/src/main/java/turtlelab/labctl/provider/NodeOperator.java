package turtlelab.labctl.provider;

import java.time.Duration;
import java.util.List;
import turtlelab.common.base.DebugLog;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.drivers.machine.UnitStartException;
import turtlelab.labctl.fault.action.DiskEditor;
import turtlelab.labctl.fault.action.KillFault;
import turtlelab.labctl.fault.action.PauseFault;
import turtlelab.labctl.lab.BootstrapConfig;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.OperationLog;
import turtlelab.labctl.lab.SettingEdit;
import turtlelab.labctl.lab.action.HealthWaiter;
import turtlelab.labctl.lab.action.ManualMembership;
import turtlelab.labctl.lab.action.StopAction;
import turtlelab.labctl.render.ProgressReporter;

/** The single steps that change one node. None of them guards the quorum or is listed as a fault. */
public final class NodeOperator {
    private final LiveLab lab;
    private final NodeSpec node;
    private final ProgressReporter progress;
    private final Duration timeout;

    NodeOperator(LiveLab lab, NodeSpec node, ProgressReporter progress, Duration timeout) {
        this.lab = lab;
        this.node = node;
        this.progress = progress;
        this.timeout = timeout;
    }

    /** Gives the node its settings, unless it has them. A machine must exist already; any other node is created. */
    public void provision(BootstrapConfig bootstrap) {
        if (!(lab.driver() instanceof MachineDriver)) {
            lab.create(List.of(node), progress::note);
        }
        lab.provision(node, bootstrap);
    }

    /** Starts its process without checks or waiting. That it exits at once is no error, since that may be the point. */
    public void launch() {
        try (var _ = begin("start")) {
            lab.launch(node);
        } catch (UnitStartException e) {
            DebugLog.trace("systemd saw " + node.name() + " exit at once", e);
        }
    }

    /** Waits until the launched node is healthy. */
    public void awaitHealthy() throws InterruptedException {
        new HealthWaiter(lab, progress, timeout).await(List.of(node));
    }

    /** Ends its process with SIGKILL. */
    public void kill() throws InterruptedException {
        try (var _ = begin("kill")) {
            new KillFault(lab, node).inject();
        }
    }

    /** Suspends its process with SIGSTOP. */
    public void pause() throws InterruptedException {
        try (var _ = begin("pause")) {
            new PauseFault(lab, node).inject();
        }
    }

    /** Continues its process, if that is paused. */
    public void resume() throws InterruptedException {
        try (var _ = begin("resume")) {
            new PauseFault(lab, node).heal();
        }
    }

    /** Undoes these edits of its settings file, from its next start. */
    public void resetSettings(List<SettingEdit> edits) {
        lab.settings(node).reset(edits);
    }

    /** Deletes the data and settings of the stopped node, as on a new machine. */
    public void wipe() {
        lab.wipe(node);
    }

    /** The operations on its data files. */
    public DiskEditor disk() {
        return new DiskEditor(lab, node);
    }

    /** The steps of etcd's procedures for adding and removing its member. */
    public ManualMembership member() {
        return new ManualMembership(lab, node, timeout);
    }

    /** Stops the node, and removes it from the lab with all its files. */
    public void delete() throws InterruptedException {
        new StopAction(lab, progress, timeout).run(List.of(node));
        lab.remove(node);
    }

    private OperationLog.Operation begin(String command) {
        return new OperationLog(lab.folder()).begin(command, List.of(node));
    }
}

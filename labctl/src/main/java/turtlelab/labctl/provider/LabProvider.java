package turtlelab.labctl.provider;

import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fault.FaultInjector;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.RelayMode;
import turtlelab.labctl.lab.action.DownAction;
import turtlelab.labctl.lab.action.ForceNewCluster;
import turtlelab.labctl.lab.action.StartAction;
import turtlelab.labctl.lab.action.StopAction;
import turtlelab.labctl.lab.action.UpAction;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.render.ProgressReporter;

/**
 * The operations on one lab, for commands, steps and lessons. All are idempotent, and fail with a
 * {@link LabException} that names the fix. Used by one thread at a time.
 */
public final class LabProvider {

    private final LiveLab lab;
    private final ProgressReporter progress;
    private final Duration timeout;
    private final FaultInjector faults;

    /** Creates a provider whose nodes have this long to start or stop. */
    public LabProvider(LiveLab lab, ProgressReporter progress, Duration timeout) {
        this.lab = lab;
        this.progress = progress;
        this.timeout = timeout;
        this.faults = new FaultInjector(lab, progress);
    }

    /** Creates and starts what is missing, and returns once the nodes form one healthy cluster. */
    public void create(RelayMode relay) throws InterruptedException {
        new UpAction(lab, progress, timeout).run(relay);
        requireOneCluster();
    }

    /** Starts these nodes, and waits until they are healthy or known to lack a quorum. */
    public void start(List<NodeSpec> nodes) throws InterruptedException {
        new StartAction(lab, progress, timeout).run(nodes);
        requireOneCluster();
    }

    /** Starts one node as a cluster of its own, after permanent quorum loss. */
    public void forceNewCluster(List<NodeSpec> nodes) throws InterruptedException {
        new ForceNewCluster(lab, progress, timeout).run(nodes);
    }

    /** Stops these nodes gracefully. */
    public void stop(List<NodeSpec> nodes) throws InterruptedException {
        new StopAction(lab, progress, timeout).run(nodes);
    }

    /** Removes the lab with all its data. */
    public void destroy() throws InterruptedException {
        new DownAction(lab, progress, timeout).run();
    }

    public LabStatus probe() throws InterruptedException {
        return new ClusterProbe(lab).probe();
    }

    /**
     * Injects a fault, and returns once it is active.
     *
     * @param force whether it may break the quorum
     */
    public Fault inject(FaultSpec spec, boolean force) throws InterruptedException {
        return faults.add(spec, force);
    }

    /** Heals these faults, and returns them when their nodes run again. */
    public List<Fault> heal(Predicate<Fault> which) throws InterruptedException {
        return faults.heal(which);
    }

    /** Heals the faults that this provider has injected. */
    public void healOwn() throws InterruptedException {
        faults.healOwn();
    }

    private void requireOneCluster() throws InterruptedException {
        new ClusterProbe(lab).probeRoles().requireOneCluster();
    }
}

package turtlelab.labctl.provider;

import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import turtlelab.common.client.RemoteMember;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.fault.FaultDiagnosis;
import turtlelab.labctl.fault.FaultInjector;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.fault.MachineReset;
import turtlelab.labctl.fault.action.KillFault;
import turtlelab.labctl.fault.action.PauseFault;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.lab.EndpointOwner;
import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.RecoverySource;
import turtlelab.labctl.lab.RelayMode;
import turtlelab.labctl.lab.action.AddNodeAction;
import turtlelab.labctl.lab.action.DataSwapAction;
import turtlelab.labctl.lab.action.DownAction;
import turtlelab.labctl.lab.action.ForceNewCluster;
import turtlelab.labctl.lab.action.HealthWaiter;
import turtlelab.labctl.lab.action.ProvisionAction;
import turtlelab.labctl.lab.action.RecoverAction;
import turtlelab.labctl.lab.action.ReplaceAction;
import turtlelab.labctl.lab.action.RestoreAction;
import turtlelab.labctl.lab.action.StartAction;
import turtlelab.labctl.lab.action.StopAction;
import turtlelab.labctl.lab.action.UpAction;
import turtlelab.labctl.lab.action.UpgradeAction;
import turtlelab.labctl.lab.diagnosis.ClusterRecord;
import turtlelab.labctl.lab.diagnosis.LabDiagnosis;
import turtlelab.labctl.lab.preflight.PortCheck;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.ExitError;
import turtlelab.labctl.lab.status.LabMembership;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.NodeReport;
import turtlelab.labctl.render.ProgressReporter;

/**
 * The interface of labctl's core: the operations on one lab, for commands, steps, lessons and tools. No other class
 * outside the core uses a probe, an injector or an action. An interrupted operation continues when it is repeated, and
 * a failed one throws a {@link LabException} that names the fix. Used by one thread at a time.
 */
public final class LabProvider {

    /** Enough to start the nodes, when a fault is known to keep one of them unhealthy. */
    private static final Duration DIVIDED_TIMEOUT = Duration.ofSeconds(10);

    private final LiveLab lab;
    private final ProgressReporter progress;
    private final Duration timeout;
    private final FaultInjector faults;
    private final ClusterProbe probe;

    /** Creates a provider whose nodes have this long to start or stop. */
    public LabProvider(LiveLab lab, ProgressReporter progress, Duration timeout) {
        this.lab = lab;
        this.progress = progress;
        this.timeout = timeout;
        this.probe = new ClusterProbe(lab);
        this.faults = new FaultInjector(lab, progress);
    }

    /** A provider that shows no progress, with the default timeout. */
    public static LabProvider of(LiveLab lab) {
        return of(lab, ProgressReporter.silent());
    }

    /** A provider with the default timeout. */
    public static LabProvider of(LiveLab lab, ProgressReporter progress) {
        return new LabProvider(lab, progress, defaultTimeout(lab));
    }

    /** How long the nodes of this lab usually get to start or stop. */
    public static Duration defaultTimeout(LiveLab lab) {
        return Duration.ofSeconds(lab.driver() instanceof MachineDriver ? 240 : 60);
    }

    /** Creates the nodes and their settings, and starts nothing. */
    public void provision() throws InterruptedException {
        new ProvisionAction(lab, progress).run();
    }

    /** Gives the nodes of a new lab the data of a snapshot; {@link #create} then starts them. */
    public void restore(Path snapshot, long bumpedRevisions) throws InterruptedException {
        new RestoreAction(lab, progress).from(snapshot, bumpedRevisions);
    }

    /** Creates and starts a new lab without a relay, and returns once each node is healthy. */
    public void create() throws InterruptedException {
        new UpAction(lab, progress, timeout).run();
    }

    /** Creates and starts what is missing, and returns once the nodes form one healthy cluster. */
    public void create(RelayMode relay) throws InterruptedException {
        var listed = new FaultStore(lab.faultDaemon()).effective().faults();
        boolean isFutile = new FaultDiagnosis(lab, listed).dividesNodes() && timeout.compareTo(DIVIDED_TIMEOUT) > 0;
        try {
            new UpAction(lab, progress, isFutile ? DIVIDED_TIMEOUT : timeout).run(relay);
        } catch (HealthWaiter.NotHealthyException e) {
            throw explain(e);
        }
        requireOneCluster();
    }

    /** Starts these nodes, and waits until they are healthy or known to lack a quorum. */
    public void start(List<NodeSpec> nodes) throws InterruptedException {
        try {
            startNodes(nodes);
        } catch (HealthWaiter.NotHealthyException e) {
            throw explain(e);
        }
        requireOneCluster();
    }

    /** The same for a caller that times the start or expects a split: the nodes are not compared afterwards. */
    public void startNodes(List<NodeSpec> nodes) throws InterruptedException {
        new StartAction(lab, progress, timeout).run(nodes);
    }

    /** Waits until these launched nodes are healthy. */
    public void awaitHealthy(List<NodeSpec> nodes) throws InterruptedException {
        new HealthWaiter(lab, progress, timeout).await(nodes);
    }

    /**
     * Grows the cluster by one node, or continues an interrupted add.
     *
     * @param name empty to let labctl choose
     * @param asLearner whether it votes only after it has caught up
     * @param startDelay the time between adding the member and starting it
     */
    public NodeSpec add(String name, boolean asLearner, Duration startDelay) throws InterruptedException {
        return new AddNodeAction(
                        lab, progress, new AddNodeAction.Options(asLearner, startDelay, timeout), this::diagnose)
                .run(name);
    }

    /** Moves the data of these nodes aside, and makes them new members of the cluster. */
    public void replace(List<NodeSpec> nodes) throws InterruptedException {
        var action = new ReplaceAction(lab, progress, timeout);
        action.run(nodes);
        action.requireEqualKeys(nodes);
    }

    /** Makes the lab's nodes a new cluster with this data, and moves their old data aside. */
    public void recover(RecoverySource source) throws InterruptedException {
        new RecoverAction(lab, progress, timeout).run(source);
        faults.discardDamage();
        start(lab.spec().nodes());
    }

    /** Gives one stopped node a copy of a restored data dir, and keeps its old data. */
    public void swapData(List<NodeSpec> nodes, Path restored) throws InterruptedException {
        new DataSwapAction(lab, progress).run(nodes, restored);
    }

    /** Starts one node as a cluster of its own, after permanent quorum loss. */
    public void forceNewCluster(List<NodeSpec> nodes) throws InterruptedException {
        new ForceNewCluster(lab, progress, timeout).run(nodes);
    }

    /** Checks that these nodes can run after a change of programs or settings, and turns v2 off if they need that. */
    public void prepareRestart(List<NodeSpec> nodes, UnaryOperator<LabSpec> change, boolean force)
            throws InterruptedException {
        new UpgradeAction(lab, progress, timeout, force).prepare(nodes, change);
    }

    /** These nodes in the order of a rolling restart. */
    public List<NodeSpec> orderForRestart(List<NodeSpec> nodes) throws InterruptedException {
        return new UpgradeAction(lab, progress, timeout, false).order(nodes);
    }

    /** Waits until a cluster whose nodes all run one version of etcd has changed to that version. */
    public void awaitClusterVersion() throws InterruptedException {
        new UpgradeAction(lab, progress, timeout, false).finish();
    }

    /** Stops these nodes gracefully. */
    public void stop(List<NodeSpec> nodes) throws InterruptedException {
        new StopAction(lab, progress, timeout).run(nodes);
    }

    /** Removes the lab with all its data. */
    public void destroy() throws InterruptedException {
        new DownAction(lab, progress, timeout).run();
    }

    /** Deletes the cluster's data and faults, and keeps its machines. */
    public void resetMachines() throws InterruptedException {
        new MachineReset(lab, progress).run();
    }

    /** Takes a snapshot of the cluster, in which a read has confirmed the health of each node. */
    public LabStatus probe() throws InterruptedException {
        return probe.probe();
    }

    /** The same with that read at only these nodes. */
    public LabStatus probe(List<NodeSpec> nodes) throws InterruptedException {
        return probe.probe(nodes);
    }

    /** Probes one node, without regard to the others. */
    public NodeReport probe(NodeSpec node) {
        return probe.probe(node);
    }

    /** Takes a snapshot without those reads, which causes no Raft traffic. */
    public LabStatus probeRoles() throws InterruptedException {
        return probe.probeRoles();
    }

    /** Asks a starting node only for the read. */
    public NodeReport probeHealth(NodeSpec node) throws InterruptedException {
        return probe.probeHealth(List.of(node)).reports().getFirst();
    }

    /** Takes a snapshot, after waiting a few seconds for an election or a busy node if need be. */
    public LabStatus settle() throws InterruptedException {
        return probe.settle();
    }

    /** The same with another limit for the wait. */
    public LabStatus settle(Duration limit) throws InterruptedException {
        return probe.settle(limit);
    }

    /** Takes a snapshot for a verdict, after waiting a few seconds for nodes that may be about to find their leader. */
    public LabStatus examine() throws InterruptedException {
        return probe.examine();
    }

    /** What is wrong in this snapshot, and the next step of the repair. */
    public LabDiagnosis diagnose(LabStatus status) {
        boolean canAsk = status.reports().stream().noneMatch(NodeReport::hasLostMachine);
        return new FaultDiagnosis(lab, canAsk ? faults.active() : List.of()).diagnose(status);
    }

    /**
     * Throws a {@link LabException} if another program answers at an endpoint on this host. It must precede every use
     * of the lab's endpoints that does not go through a snapshot.
     */
    public void requireOwnEndpoints() {
        for (var node : lab.spec().nodes()) {
            if (lab.hasLocalFiles(node) && EndpointOwner.of(lab, node) instanceof EndpointOwner.Foreign(var address)) {
                var port = new PortCheck(node.name(), address.getHostString(), address.getPort()).check("");
                throw LabException.refused(
                        "nothing was sent, since another program answers at an address of this lab:%n  %s%nfix: %s"
                                .formatted(port.what(), port.fix().isEmpty() ? "free it" : port.fix()));
            }
        }
    }

    /** The member list of one node, with the lab's node for each member. The view polls it between its snapshots. */
    public SequencedMap<RemoteMember, Optional<NodeSpec>> fetchMembers(NodeSpec source) {
        var members = new LinkedHashMap<RemoteMember, Optional<NodeSpec>>();
        LabMembership.fetch(lab, source)
                .ifPresent(list -> list.members().forEach(it -> members.put(it, list.nodeOf(it))));
        return members;
    }

    /** The number of clusters that the running nodes of this snapshot form. */
    public int countClusters(LabStatus status) throws InterruptedException {
        return probe.countClusters(status);
    }

    /** How many nodes at these client URLs are outside the main cluster, for a lab of another user. */
    public static int countOutsiders(List<String> urls, Duration limit) throws InterruptedException {
        return ClusterProbe.countOutsiders(urls, limit);
    }

    /** The error that ended a stopped node; empty if a signal did. */
    public Optional<String> readExitError(NodeSpec node) {
        return probe.readExitError(node).map(ExitError::message);
    }

    /** Ends the node's process with SIGKILL. */
    public void kill(NodeSpec node) throws InterruptedException {
        new KillFault(lab, node).inject();
    }

    /** Suspends the node's process with SIGSTOP. */
    public void pause(NodeSpec node) throws InterruptedException {
        new PauseFault(lab, node).inject();
    }

    /** Continues the node's process, if it is paused. */
    public void resume(NodeSpec node) throws InterruptedException {
        new PauseFault(lab, node).heal();
    }

    /** The active faults, oldest first, without the hidden ones. */
    public List<Fault> activeFaults() {
        return faults.active();
    }

    /** Injects a fault of an incident, which is not listed and is healed only when named. */
    public Fault injectHidden(FaultSpec spec) throws InterruptedException {
        return faults.addHidden(spec);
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
        var status = probe.probeRoles();
        LabDiagnosis.requireOneCluster(lab, status);
        new ClusterRecord(lab).recordIfWhole(status);
    }

    private LabException explain(HealthWaiter.NotHealthyException failure) throws InterruptedException {
        return new LabException(
                failure.kind(),
                diagnose(probe.settle())
                        .explain(failure.getMessage() + System.lineSeparator() + "The state of the lab"),
                failure);
    }
}

package turtlelab.labctl.provider;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.fault.ClientEndpoints;
import turtlelab.labctl.fault.FaultDiagnosis;
import turtlelab.labctl.fault.FaultInjector;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.fault.MachineReset;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.lab.BootstrapConfig;
import turtlelab.labctl.lab.LabCertificates;
import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.OperationLog;
import turtlelab.labctl.lab.RecoverySource;
import turtlelab.labctl.lab.RelayMode;
import turtlelab.labctl.lab.RestartPlan;
import turtlelab.labctl.lab.action.AddNodeAction;
import turtlelab.labctl.lab.action.DataSwapAction;
import turtlelab.labctl.lab.action.DownAction;
import turtlelab.labctl.lab.action.ForceNewCluster;
import turtlelab.labctl.lab.action.HealthWaiter;
import turtlelab.labctl.lab.action.ProvisionAction;
import turtlelab.labctl.lab.action.RecoverAction;
import turtlelab.labctl.lab.action.RemoveAction;
import turtlelab.labctl.lab.action.ReplaceAction;
import turtlelab.labctl.lab.action.ResetAction;
import turtlelab.labctl.lab.action.RestartAction;
import turtlelab.labctl.lab.action.RestoreAction;
import turtlelab.labctl.lab.action.RestoreSummary;
import turtlelab.labctl.lab.action.StartAction;
import turtlelab.labctl.lab.action.StopAction;
import turtlelab.labctl.lab.action.UpAction;
import turtlelab.labctl.lab.action.WalReplayAction;
import turtlelab.labctl.lab.diagnosis.ClusterRecord;
import turtlelab.labctl.lab.diagnosis.LabDiagnosis;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.NodeReport;
import turtlelab.labctl.render.ProgressReporter;

/**
 * The only way for commands, steps, lessons and tools to change a lab. They read it with {@link ClusterProbe}. An
 * interrupted operation continues when it is repeated, and a failed one throws a {@link LabException} that names the
 * fix. Used by one thread at a time.
 */
public final class LabProvider {

    /** Enough to start the nodes, when a fault is known to keep one of them unhealthy. */
    private static final Duration DIVIDED_TIMEOUT = Duration.ofSeconds(10);

    private final LiveLab lab;
    private final ProgressReporter progress;
    private final Duration timeout;
    private final FaultInjector faults;
    private final ClusterProbe probe;
    private final OperationLog operations;

    /** Creates a provider whose nodes have this long to start or stop. */
    public LabProvider(LiveLab lab, ProgressReporter progress, Duration timeout) {
        this.lab = lab;
        this.progress = progress;
        this.timeout = timeout;
        this.probe = new ClusterProbe(lab);
        this.operations = new OperationLog(lab.folder());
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

    /** Creates the missing nodes with settings that bootstrap them in this way, and starts nothing. */
    public void provision(Function<NodeSpec, BootstrapConfig> bootstrap) throws InterruptedException {
        new ProvisionAction(lab, progress, bootstrap).run();
    }

    /** Creates and starts a new lab with the data of a snapshot. */
    public void restore(Path snapshot, long bumpedRevisions, RelayMode relay) throws InterruptedException {
        new RestoreAction(lab, progress).from(snapshot, bumpedRevisions);
        create(relay);
        new RestoreSummary(lab).describe().forEach(progress::note);
    }

    /** Creates and starts a new lab without a relay, and returns once each node is healthy. */
    public void create() throws InterruptedException {
        new UpAction(lab, progress, timeout).run();
    }

    /** Creates and starts what is missing, and returns once the nodes form one healthy cluster. */
    public void create(RelayMode relay) throws InterruptedException {
        try (var _ = operations.begin("up", List.of())) {
            new UpAction(lab, progress, timeoutForAll()).run(relay);
        } catch (HealthWaiter.NotHealthyException e) {
            throw explain(e);
        }
        requireOneCluster();
    }

    /** Starts these nodes, and waits until they are healthy or known to lack a quorum. */
    public void start(List<NodeSpec> nodes) throws InterruptedException {
        boolean areAllMachines = lab.driver() instanceof MachineDriver
                && nodes.containsAll(lab.spec().nodes());
        if (areAllMachines) { // their faults may be those of yesterday
            faults.active().forEach(it -> progress.note("still in force: " + it.describe(FaultStore.now())));
        }
        try (var _ = operations.begin("start", nodes)) {
            new StartAction(lab, progress, areAllMachines ? timeoutForAll() : timeout).run(nodes);
        } catch (HealthWaiter.NotHealthyException e) {
            throw explain(e);
        }
        requireOneCluster();
    }

    /** Starts these nodes in a way that a recovery or an experiment needs. */
    public void start(List<NodeSpec> nodes, StartOptions options) throws InterruptedException {
        try (var _ = operations.begin("start " + options.describe(), nodes)) {
            startWith(nodes, options);
        }
    }

    private void startWith(List<NodeSpec> nodes, StartOptions options) throws InterruptedException {
        if (options.dataFrom().isPresent()) {
            new DataSwapAction(lab, progress).run(nodes, options.dataFrom().get());
        }
        if (options.mode() == StartOptions.Mode.FROM_WAL) {
            new WalReplayAction(lab, progress).run(nodes);
        }
        switch (options.mode()) {
            case NORMAL, FROM_WAL -> {
                start(nodes);
                requireSoundData(nodes);
            }
            case UNCOMPARED -> new StartAction(lab, progress, timeout).run(nodes);
            case FORCE_NEW_CLUSTER -> new ForceNewCluster(lab, progress, timeout).run(nodes);
        }
    }

    /** Stops these nodes and starts them with the plan's changes. It stops none unless all could start again. */
    public void restart(List<NodeSpec> nodes, RestartPlan plan) throws InterruptedException {
        try (var _ = operations.begin("restart", nodes)) {
            new RestartAction(lab, progress, timeout, this::start).run(nodes, plan);
        }
        requireSoundData(nodes);
    }

    /** Changes the lab's configuration, which each node applies at its next start. */
    public void reconfigure(LabSpec changed) {
        lab.reconfigure(changed);
    }

    /** Copies the current certificates to the nodes, which use them for new connections. */
    public void deliverCertificates() throws InterruptedException {
        new LabCertificates(lab).deliver();
    }

    /**
     * Grows the cluster by one node, or continues an interrupted add.
     *
     * @param name empty to let labctl choose
     * @param asLearner whether it votes only after it has caught up
     * @param startDelay the time between adding the member and starting it
     */
    public NodeSpec add(String name, boolean asLearner, Duration startDelay) throws InterruptedException {
        if (!name.isEmpty() && !lab.spec().nodeNames().contains(name)) {
            NodeNames.requireUsable(name, lab);
        }
        try (var _ = operations.begin("add " + name, List.of())) {
            return new AddNodeAction(
                            lab, progress, new AddNodeAction.Options(asLearner, startDelay, timeout), this::diagnose)
                    .run(name);
        }
    }

    /**
     * Shrinks the cluster and the lab by these nodes, and keeps their data in the lab's folder. The faults that
     * concerned only them end.
     *
     * @param unpublish called for each node once it is no member
     */
    public void remove(List<NodeSpec> nodes, Consumer<NodeSpec> unpublish) throws InterruptedException {
        try (var _ = operations.begin("remove", nodes)) {
            new RemoveAction(lab, progress, this::diagnose, unpublish).run(nodes);
        } finally { // some of the nodes may have left before a failure
            releaseRemoved(nodes);
        }
    }

    private void releaseRemoved(List<NodeSpec> nodes) throws InterruptedException {
        var left = lab.spec().nodeNames();
        Predicate<Fault> isOrphaned = fault -> Collections.disjoint(fault.nodes(), left)
                && nodes.stream().anyMatch(it -> !left.contains(it.name()) && fault.targets(it.name()));
        if (new FaultStore(lab.faultDaemon()).read().faults().stream().anyMatch(isOrphaned)) {
            faults.heal(isOrphaned);
        }
        new ClientEndpoints(lab).closeOrphans();
    }

    /** Moves the data of these nodes aside, and makes them new members of the cluster. */
    public void replace(List<NodeSpec> nodes) throws InterruptedException {
        var action = new ReplaceAction(lab, progress, timeout);
        try (var _ = operations.begin("replace", nodes)) {
            action.run(nodes);
        }
        action.requireEqualKeys(nodes);
    }

    /** Makes the lab's nodes a new cluster with this data, and moves their old data aside. */
    public void recover(RecoverySource source) throws InterruptedException {
        try (var _ = operations.begin("restart " + String.join(" ", source.arguments()), List.of())) {
            new RecoverAction(lab, progress, timeout).run(source);
            faults.discardDamage();
            start(lab.spec().nodes());
        }
        if (!(source instanceof RecoverySource.Empty)) {
            new RestoreSummary(lab).describe().forEach(progress::note);
        }
    }

    /** Stops these nodes gracefully. */
    public void stop(List<NodeSpec> nodes) throws InterruptedException {
        try (var _ = operations.begin("stop", nodes)) {
            new StopAction(lab, progress, timeout).run(nodes);
        }
    }

    /** Removes the lab with all its data. */
    public void destroy() throws InterruptedException {
        try (var _ = operations.begin("down", List.of())) {
            new DownAction(lab, progress, timeout).run();
        }
    }

    /** Empties the lab of an exercise, and keeps its processes for the next. Returns false for any other lab. */
    public boolean resetInPlace() throws InterruptedException {
        return new ResetAction(lab).run();
    }

    /** Ends the waiting processes of an emptied lab, except those of the next exercise's nodes. */
    public void retainStandbys(List<NodeSpec> next) {
        lab.destroy(lab.spec().nodes().stream().filter(it -> !next.contains(it)).toList());
    }

    /** Deletes the cluster's data and faults, and keeps its machines. */
    public void resetMachines() throws InterruptedException {
        new MachineReset(lab, progress).run();
    }

    /** What is wrong in this snapshot, and the next step of the repair. */
    public LabDiagnosis diagnose(LabStatus status) {
        boolean canAsk = status.reports().stream().noneMatch(NodeReport::hasLostMachine);
        return new FaultDiagnosis(lab, canAsk ? faults.active() : List.of()).diagnose(status);
    }

    /** The active faults, oldest first, without the hidden ones. */
    public List<Fault> activeFaults() {
        return faults.active();
    }

    /** The injector of the faults that the lab lists, guards and heals. */
    public FaultInjector faults() {
        return faults;
    }

    /** The unguarded operations on one node, with which exercises and scenarios also do the wrong thing. */
    public NodeOperator node(NodeSpec node) {
        return new NodeOperator(lab, node, progress, timeout);
    }

    /** How long to wait for all nodes to be healthy, which is futile while a fault divides them. */
    private Duration timeoutForAll() {
        var listed = new FaultStore(lab.faultDaemon()).effective().faults();
        boolean isFutile = new FaultDiagnosis(lab, listed).dividesNodes() && timeout.compareTo(DIVIDED_TIMEOUT) > 0;
        return isFutile ? DIVIDED_TIMEOUT : timeout;
    }

    private void requireOneCluster() throws InterruptedException {
        var status = probe.settleRoles();
        LabDiagnosis.requireOneCluster(lab, status);
        new ClusterRecord(lab).recordIfWhole(status);
    }

    /** While time is slowed, a start gives no verdict, and a lesson may be showing how data comes to differ. */
    private void requireSoundData(List<NodeSpec> nodes) throws InterruptedException {
        if (lab.faultDaemon().pace() != ClockSpeed.FULL) {
            return;
        }
        var status = probe.checkData(probe.probeRoles());
        for (var report : status.reports()) {
            if (nodes.contains(report.node()) && report.symptom().isWrongData()) {
                progress.stage(report.node().name(), "unhealthy");
                var failure =
                        report.node().name() + " runs, but " + report.symptom().text();
                throw LabException.unhealthy(diagnose(status).explain(failure));
            }
        }
    }

    private LabException explain(HealthWaiter.NotHealthyException failure) throws InterruptedException {
        if (lab.folder().hidesCauses()) {
            return failure;
        }
        return new LabException(
                failure.kind(),
                diagnose(probe.settle())
                        .explain(failure.getMessage() + System.lineSeparator() + "The state of the lab"),
                failure);
    }
}

package turtlelab.features.lab;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import turtlelab.common.base.Clock;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.client.RemoteMember;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.base.Skip;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.fault.ClientEndpoints;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.fault.SupportedFaults;
import turtlelab.labctl.fault.event.LabPoller;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fault.outage.OutageNotMetException;
import turtlelab.labctl.fault.outage.OutageOptions;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.NodeNumbering;
import turtlelab.labctl.lab.RelayMode;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.LabDescription;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.provider.ClientVariables;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.render.ProgressReporter;
import turtlelab.labctl.timeline.Timeline;
import turtlelab.labctl.timeline.recorder.FaultRecorder;

/** A lab of real daemons that scenarios may break. Used by one thread at a time. */
public final class ScenarioLab {
    static final Duration HEALTHY_WITHIN = TestTimeouts.ofSeconds(60);

    private static final Pattern NUMBERED = Pattern.compile("turtle([1-9])");

    private final LabSite site;
    private final Map<String, NodeSpec> planned = new LinkedHashMap<>();
    private final Set<String> formerNodes = new HashSet<>();
    private final Set<String> written = new HashSet<>();
    private final ScenarioClients clients = new ScenarioClients();

    private volatile LiveLab live;
    private LabProvider provider;
    private Optional<Shape> shape;
    private Timeline timeline = new Timeline(Clock.SYSTEM);
    private Optional<Observer> observer = Optional.empty();
    private Consumer<Duration> onForeignFault = _ -> {};
    private Optional<KeyBackup> backup = Optional.empty();
    private Set<Long> firstMemberIds = Set.of();
    private long startRevision;

    /**
     * How the lab was made.
     *
     * @param grown whether all nodes but the first were added while it ran
     */
    record Shape(int nodes, boolean grown) {}

    private record Observer(LabPoller poller, FaultRecorder faults) {}

    ScenarioLab(LabSite site) {
        this.site = site;
        this.live = site.live();
        this.provider = createProvider();
        this.shape = Optional.of(new Shape(live.spec().nodes().size(), false));
    }

    private LabProvider createProvider() {
        return new LabProvider(live, ProgressReporter.ofNotes(it -> timeline.add(it)), HEALTHY_WITHIN);
    }

    public LiveLab live() {
        return live;
    }

    LabSite site() {
        return site;
    }

    public Timeline timeline() {
        return timeline;
    }

    /** The store's revision when the scenario began. */
    public long startRevision() {
        return startRevision;
    }

    /** The operator's requests: as root once a scenario has enabled authentication. */
    public ClusterRequests operator() {
        return new ClusterRequests(live, live.clientConfig().credentials().login());
    }

    /** The variables that connect a program to the lab. */
    public Map<String, String> variables() {
        var variables = ClientVariables.of(live);
        operator().login().ifPresent(it -> variables.put("ETCDCTL_USER", it.user() + ":" + it.password()));
        return variables;
    }

    /** Makes labctl's own requests log in, from now on. */
    public void logInAs(String user, String password) {
        live = live.withLogin(user + ":" + password);
        provider = createProvider();
    }

    public List<NodeSpec> turtles() {
        return live.spec().nodes();
    }

    /**
     * The node of this name. In a lab with other names, {@code turtle2} is the second. Any other
     * name gets the next free address, so that a step can add it.
     */
    public NodeSpec turtle(String name) {
        var numbered = NUMBERED.matcher(name);
        int index = numbered.matches() ? Integer.parseInt(numbered.group(1)) - 1 : -1;
        var known = new ArrayList<>(turtles());
        planned.values().stream().filter(it -> !known.contains(it)).toList().forEach(known::add);
        boolean isRenamed = !turtles().getFirst().name().equals("turtle1");
        return known.stream()
                .filter(it -> it.name().equals(name))
                .findFirst()
                .or(() -> turtles().stream()
                        .filter(it -> isRenamed && known.indexOf(it) == index)
                        .findFirst())
                .orElseGet(() -> planned.computeIfAbsent(name, _ -> NodeNumbering.named(name, known)));
    }

    /** The same node, unless the lab has never had it: a misspelt name must not pass as stopped. */
    public NodeSpec known(NodeSpec turtle) {
        return formerNodes.contains(turtle.name()) ? turtle : live.spec().node(turtle.name());
    }

    public LabProvider provider() {
        return provider;
    }

    /** Grows the cluster as {@code labctl add} does. */
    public void add(NodeSpec turtle) throws InterruptedException {
        prepareIfNew(turtle);
        provider.add(turtle.name(), true, Duration.ZERO);
        timeline.add("added: " + turtle.name());
    }

    /** Shrinks the cluster as {@code labctl remove} does. */
    public void remove(NodeSpec turtle) throws InterruptedException {
        expectExit(turtle);
        provider.remove(List.of(live.spec().node(turtle.name())), _ -> {});
        formerNodes.add(turtle.name());
    }

    /** Must precede the creation of a node, whose machine may still hold other data. */
    public void prepareIfNew(NodeSpec turtle) throws InterruptedException {
        if (!turtles().contains(turtle)) {
            site.prepareNewNode(turtle);
        }
    }

    /** Deletes a node that is no member. */
    public void delete(NodeSpec turtle) throws InterruptedException {
        provider.node(turtle).delete();
        formerNodes.add(turtle.name());
    }

    public ScenarioClients clients() {
        return clients;
    }

    /** Whether scenarios may destroy its data. */
    public boolean isDisposable() {
        return site.isDisposable();
    }

    /** Whether the lab supports this fault, and may lose what it destroys. */
    public boolean allows(FaultSpec fault) {
        return new SupportedFaults(live).unsupportedReason(fault).isEmpty()
                && (isDisposable() || !fault.kind().isIrreversible());
    }

    /** Skips the scenario in the user's lab, where this action could not be undone. */
    public void requireDisposable(String action) {
        Skip.unless(site.isDisposable(), "%s in the running lab cannot be undone".formatted(action));
    }

    /** The same, and keeps later scenarios from reusing the lab. */
    public void changeForGood(String action) {
        requireDisposable(action);
        preventReuse();
    }

    /** Gives the next scenario a new lab, if this one is temporary. */
    public void preventReuse() {
        shape = Optional.empty();
    }

    boolean hasShape(Shape wanted) {
        return shape.equals(Optional.of(wanted));
    }

    /**
     * Whether the members are still those of the first scenario: healing a fault may replace one.
     */
    boolean hasFirstMembers() {
        return firstMemberIds.equals(memberIds());
    }

    private Set<Long> memberIds() {
        return members().stream().map(RemoteMember::id).collect(Collectors.toSet());
    }

    /** Adds nodes one at a time, each healthy before the next. */
    void growTo(int turtles) throws InterruptedException {
        changeForGood("adding members");
        while (turtles().size() < turtles) {
            add(NodeNumbering.next(turtles()));
        }
        shape = Optional.of(new Shape(turtles().size(), true));
    }

    /** Must precede each write of a step, so that the user's lab gets the key back. */
    public void beforeWriting(String key) {
        written.add(key);
        backup.ifPresent(it -> it.save(key));
    }

    /** Whether a step has sent a write of this key. */
    public boolean wasWritten(String key) {
        return written.contains(key);
    }

    /** Injects a fault, also one that breaks the quorum. */
    public Fault inject(FaultSpec spec) throws InterruptedException {
        return inject(spec, OutageOptions.defaults().timeout());
    }

    /** Injects a fault. If it is a client outage, the process has this long to meet it. */
    public Fault inject(FaultSpec spec, Duration timeout) throws InterruptedException {
        var options = clients.outageOptions(this::beforeWriting, timeout);
        if (spec.kind().isClientOutage()) {
            clients.updateTimeline(); // else an earlier change of a key could be taken for one during the outage
        }
        var current = observer.orElseThrow();
        updateTimeline();
        current.faults().setInjecting(Optional.of(spec));
        try {
            var fault = provider.faults().add(spec.without(FaultSpec.IF_POSSIBLE), true, options);
            current.poller().pollLab();
            current.faults().recordRequest(fault, spec);
            return fault;
        } catch (OutageNotMetException e) {
            current.poller().pollLab();
            current.faults().recordNotMet();
            throw e;
        } finally {
            current.faults().setInjecting(Optional.empty());
        }
    }

    /** The active faults on the connections of this client. */
    public List<Fault> faultsOf(String client) {
        return new FaultStore(live.faultDaemon())
                .effective().faults().stream().filter(it -> it.touches(client)).toList();
    }

    /** Heals only these faults. */
    public void heal(List<Fault> faults) throws InterruptedException {
        var ids = faults.stream().map(Fault::id).toList();
        provider.faults().heal(it -> ids.contains(it.id()));
    }

    /** Heals the faults, and waits until all nodes are healthy. The user's own faults stay. */
    public void heal() throws InterruptedException {
        timeline.add("healing");
        if (site.isDisposable()) {
            provider.faults().heal(_ -> true);
        } else {
            provider.faults().healOwn();
        }
        for (var turtle : turtles()) {
            resume(turtle);
        }
        start(turtles());
        timeline.add("healed");
    }

    public LabStatus probe() throws InterruptedException {
        return new ClusterProbe(live).probe();
    }

    /** Starts those of these nodes that are down, and waits until they are healthy. */
    public void start(List<NodeSpec> nodes) throws InterruptedException {
        provider.start(nodes);
        nodes.forEach(this::recordUp);
    }

    /** Continues the node, if it is paused. */
    public void resume(NodeSpec node) throws InterruptedException {
        provider.node(node).resume();
        recordUp(node);
    }

    private void recordUp(NodeSpec node) {
        observer.ifPresent(it -> it.poller().pollProcesses(node::equals));
    }

    /** Stops these nodes gracefully. */
    public void stop(List<NodeSpec> nodes) throws InterruptedException {
        observer.ifPresent(it -> nodes.forEach(node -> it.faults().recordStop(node.name())));
        clients.runUnwatched(() -> provider.stop(nodes));
    }

    /** Replaces the cluster by a new one on the same addresses, with the data of a snapshot. */
    public void restoreFrom(Path snapshot) throws InterruptedException {
        var relay = live.faultDaemon().relayMode().orElse(RelayMode.PEERS);
        var endpoints = new ClientEndpoints(live).all();
        stopObserving();
        for (var node : turtles()) {
            provider.node(node).kill();
        }
        provider.destroy();
        provider.restore(snapshot, 0, relay);
        if (!endpoints.isEmpty()) { // running processes still use them
            live.faultDaemon().ensureRunning();
            new ClientEndpoints(live).write(endpoints);
        }
        timeline.add("restored from " + snapshot.getFileName());
        observe();
    }

    /** The member list from the first node that responds. */
    public List<RemoteMember> members() {
        return ClusterRequests.expect(operator().retry(ClusterRequests.TIMEOUT, NodeClient::members));
    }

    private void observe() {
        stopObserving();
        var faults = new FaultRecorder(live, timeline, clients::processesUnder, onForeignFault);
        observer = Optional.of(new Observer(new LabPoller(this::live, faults), faults));
        clients.startRecording(this);
        updateTimeline();
    }

    /** Adds to the timeline at once what another process has done to the lab. Machines are too slow to ask. */
    public void updateTimeline() {
        observer.ifPresent(it -> it.poller().pollProcesses(live::hasLocalFiles));
    }

    /** Keeps the exit of a member that is being removed from being recorded as a fault. */
    public void expectExit(NodeSpec node) {
        observer.ifPresent(it -> it.faults().expectExit(node.name()));
    }

    /** Ends the recording of faults, leaders and traffic. */
    public void stopObserving() {
        clients.stopRecording();
        observer.ifPresent(it -> it.poller().close());
        observer = Optional.empty();
    }

    void beginScenario(Timeline scenarioTimeline, Consumer<Duration> faultListener) {
        timeline = scenarioTimeline;
        onForeignFault = faultListener;
        timeline.add("the lab is healthy");
        planned.clear();
        written.clear();
        if (firstMemberIds.isEmpty()) {
            RunSettings.current().tested().add(LabDescription.of(live));
            firstMemberIds = memberIds();
        }
        startRevision = operator().revision();
        if (!site.isDisposable()) {
            backup = Optional.of(new KeyBackup(operator(), startRevision));
        }
        observe();
    }

    /** Heals the lab, and undoes the scenario's writes. Safe to repeat. */
    void reset() throws InterruptedException {
        stopObserving();
        heal();
        clients.closeAll(live);
        if (site.isDisposable()) {
            operator().update(it -> it.keys().deleteUnder(""));
        }
        backup.ifPresent(KeyBackup::restore);
    }
}

package turtlelab.classroom.view.source;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.journal.EventJournal;
import turtlelab.classroom.slowmotion.RaftEventSources;
import turtlelab.classroom.slowmotion.RuleSwitch;
import turtlelab.common.base.ChangeWaiter;
import turtlelab.common.client.RemoteMember;
import turtlelab.common.labcontrol.SafetyRule;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fault.event.FaultEvent;
import turtlelab.labctl.fault.event.LabListener;
import turtlelab.labctl.fault.event.LabPoller;
import turtlelab.labctl.fault.event.NodeListener;
import turtlelab.labctl.fault.event.PollerGroup;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.status.LabMembership;
import turtlelab.labctl.provider.LabProvider;

/** The set of sources for one lab, from its creation until it is destroyed. */
final class LabWatcher implements AutoCloseable, LabListener, RaftEventSources.NodeObserver {
    private static final Duration FAULTS_INTERVAL = Duration.ofMillis(150);
    private static final Duration MEMBERS_INTERVAL = Duration.ofMillis(400);
    private static final Duration KEEPALIVE_INTERVAL = Duration.ofSeconds(1);
    private static final Duration UNREAD_KEEPALIVE_INTERVAL = Duration.ofSeconds(5);
    private static final Duration SPLIT_INTERVAL = Duration.ofSeconds(1);

    private final EventJournal journal;
    private final LabChanges changes;

    private final Map<String, NodeWatcher> nodes = new ConcurrentHashMap<>();
    private final Map<Long, String> names = new ConcurrentHashMap<>();
    private final PollerGroup always;
    private final PollerGroup forReaders;
    private final KeyWatcher keys;
    private final LabPoller poller;
    private final ChangeWaiter faultWaiter;
    private final ClusterLabels clusters;
    private volatile LiveLab lab;
    private Optional<SafetyRule> ruleOff = Optional.empty();
    private boolean followsMessages;
    private volatile boolean isRead = true;

    LabWatcher(LiveLab lab, EventJournal journal, LabChanges changes) {
        this.changes = changes;

        this.lab = lab;
        this.journal = journal;
        var leases = new LeasePoller(journal);
        keys = new KeyWatcher(lab.time(), event -> {
            journal.publish(event);
            if (event instanceof LabEvent.Key key && key.leased()) {
                leases.noteLeasedKey();
                changes.any().signal();
            }
        });
        clusters = new ClusterLabels(journal::publish);
        forReaders = new PollerGroup(lab.time());
        always = new PollerGroup(lab.time());
        publishLab(lab); // before any source publishes
        faultWaiter = new ChangeWaiter(changes.setup(), lab.time());
        poller = new LabPoller(this::lab, this);
        tick();
        var clock = RaftEventSources.clock(this::lab, changes.setup());
        always.addStream("clock", () -> clock.follow(journal::publish));
        var inspectors = RaftEventSources.nodes(this::lab, changes.setup(), this);
        always.addStream("inspectors", () -> inspectors.follow(this::onEvent));
        always.addOnChange("fault-list", changes.setup(), FAULTS_INTERVAL, this::publishFaults);
        always.addOnChange("members", changes.any(), MEMBERS_INTERVAL, this::pollMembers);
        always.addOnChange("split", changes.any(), SPLIT_INTERVAL, this::checkSplit);
        always.addOnChange("leases", changes.any(), LeasePoller.INTERVAL, () -> leases.poll(lab()));
        var diagnosis = new DiagnosisPoller(lab.time(), journal::publish);
        always.addOnChange(
                "diagnosis", changes.any(), DiagnosisPoller.INTERVAL, () -> diagnosis.poll(lab(), trackers()));
    }

    private Map<String, NodeHealthTracker> trackers() {
        return nodes.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, it -> it.getValue().health()));
    }

    LiveLab lab() {
        return lab;
    }

    /** Adjusts the sources to the current lab. */
    void follow(LiveLab now) {

        lab = now;
        poller.pollLab();
        nodes.keySet().retainAll(namesIn(now));
        publishLab(now);
        tick();
    }

    @Override
    public Optional<NodeListener> listenTo(NodeSpec node) {
        publishLab(lab); // before the events of a new node
        var watcher = new NodeWatcher(
                new NodeWatcher.Shared(this::lab, names, clusters, changes, () -> isRead, this::publish), node);
        nodes.put(node.name(), watcher);
        return Optional.of(watcher);
    }

    /** Does the work that depends on passing time, and on whether the journal has readers. It contacts no node. */
    void tick() {
        nodes.values().forEach(it -> it.health().report());
        serveReaders();
        watchKeys();
    }

    /** A rule stays off until the lab ends. Its file is deleted earlier, while the logs of that lab are still shown. */
    private synchronized void publishLab(LiveLab now) {
        ruleOff = new RuleSwitch(now).find().or(() -> ruleOff);
        journal.publish(new LabEvent.Lab(
                now.spec().engine().id(), now.spec().driver(), namesIn(now), ruleOff.map(SafetyRule::warning)));
    }

    private static List<String> namesIn(LiveLab lab) {
        return lab.spec().nodes().stream().map(NodeSpec::name).toList();
    }

    private void serveReaders() {
        boolean wasRead = isRead;
        isRead = journal.hasReaders();
        if (isRead && !wasRead) {
            changes.signalSetup();
        }
        // In slow motion each message matters, also for a page that is opened later.
        boolean needsMessages = isRead || journal.view().rate() < 1;
        if (!needsMessages) {
            forReaders.close();
        } else if (!followsMessages) {
            var messages = RaftEventSources.messages(this::lab);
            forReaders.addStream("messages", () -> messages.follow(this::onEvent));
        }
        followsMessages = needsMessages;
    }

    private void watchKeys() {
        if (keys.watched().flatMap(this::revision).isEmpty()) {
            lab.spec().nodes().stream()
                    .filter(node -> revision(node.name()).isPresent())
                    .findFirst()
                    .ifPresentOrElse(
                            it -> keys.watch(it.name(), lab.client(it), () -> revision(it.name())), keys::close);
        }
    }

    private Optional<Long> revision(String name) {
        return health(name).flatMap(NodeHealthTracker::revision);
    }

    private Optional<NodeHealthTracker> health(String name) {
        return Optional.ofNullable(nodes.get(name)).map(NodeWatcher::health);
    }

    @Override
    public Duration keepAliveInterval() {
        return isRead ? KEEPALIVE_INTERVAL : UNREAD_KEEPALIVE_INTERVAL;
    }

    @Override
    public void onSilence(String name) {
        if (health(name).filter(NodeHealthTracker::onInspectorSilent).isPresent()) {
            changes.signalSetup();
        }
    }

    @Override
    public void onFailedCall(String name) {
        Optional.ofNullable(nodes.get(name)).ifPresent(NodeWatcher::signalFailures);
    }

    private void onEvent(LabEvent event) {
        if (event instanceof LabEvent.Role role) {
            if (health(role.name()).filter(it -> it.onRole(role)).isPresent()) {
                changes.signalSetup();
            }
        } else {
            publish(List.of(event));
        }
    }

    /** Publishes the events, and wakes the other sources if the state of the lab has changed. */
    private void publish(List<LabEvent> events) {
        var before = journal.view();
        journal.publish(events);
        if (journal.view().equals(before)) {
            return;
        }
        if (events.stream().anyMatch(it -> it instanceof LabEvent.Node && before.isNew(it))) {
            changes.signalSetup();
        } else {
            changes.any().signal();
        }
    }

    /** The page shows the list of {@code labctl fault list}, which also changes when a user starts a killed node. */
    private Duration publishFaults() {
        var faults = LabProvider.of(lab).activeFaults();
        journal.publish(
                new LabEvent.Faults(faults.stream().map(LabWatcher::fault).toList()));
        return ChangeWaiter.RESYNC_INTERVAL;
    }

    @Override
    public void awaitFaultPoll() throws InterruptedException {
        faultWaiter.await(FAULTS_INTERVAL, ChangeWaiter.RESYNC_INTERVAL);
    }

    @Override
    public void onFault(FaultEvent event) {
        changes.signalSetup();
    }

    private static LabEvent.Fault fault(Fault fault) {
        return new LabEvent.Fault(
                fault.id(),
                fault.kind().toString(),
                fault.words(),
                fault.nodes(),
                fault.links().stream()
                        .map(it -> new LabEvent.Link(it.from(), it.to()))
                        .toList(),
                Optional.of(fault.until()).filter(it -> it != Fault.FOREVER));
    }

    private Duration checkSplit() throws InterruptedException {
        var view = journal.view();
        boolean hasChanged = clusters.update(
                lab,
                view.inRole(LabEvent.RaftRole.LEADER).size() > 1
                        || view.clusters().size() > 1);
        if (hasChanged) {
            changes.any().signal();
        }
        return ChangeWaiter.RESYNC_INTERVAL;
    }

    /** Queries the leader or, without one, the node with the highest applied index. */
    private Duration pollMembers() {
        var view = journal.view();
        var furthest = view.nodes().stream()
                .filter(name -> !view.isInOtherCluster(name))
                .flatMap(name -> view.log(name).stream())
                .max(Comparator.comparingLong(LabEvent.Log::applied))
                .map(LabEvent.Log::name);
        var source = view.leader().or(() -> furthest);
        var members = new ArrayList<LabEvent.Member>();
        if (source.isPresent()) {
            LabMembership.fetch(lab, lab.spec().node(source.get()))
                    .ifPresent(list -> list.members().forEach(it -> members.add(member(it, list.nodeOf(it)))));
        }
        if (!members.isEmpty()) {
            publishMembers(source.orElseThrow(), members);
        }
        return ChangeWaiter.RESYNC_INTERVAL;
    }

    /** A changed list may come from a node that has just restarted as another cluster. */
    private void publishMembers(String name, List<LabEvent.Member> members) {
        var view = journal.view();
        var largest = view.clusters().stream().findFirst().map(Map.Entry::getKey);
        if (members.equals(view.members()) && largest.equals(view.membersCluster())) {
            return;
        }
        var cluster = lab.client(lab.spec().node(name)).status().toOptional().flatMap(it -> clusters.label(name, it));
        cluster.ifPresent(journal::publish);
        if (!journal.view().isInOtherCluster(name)) {
            journal.publish(new LabEvent.Members(members, cluster.map(LabEvent.Cluster::id)));
        }
    }

    private LabEvent.Member member(RemoteMember member, Optional<NodeSpec> node) {
        var name = node.map(NodeSpec::name).orElse(member.name().isEmpty() ? member.hex() : member.name());
        names.put(member.id(), name);
        return new LabEvent.Member(member.hex(), name, member.learner(), member.started());
    }

    @Override
    public void close() {
        forReaders.close();
        keys.close();
        always.close();
        poller.close();
    }
}

package turtlelab.labctl.teach.view.source;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.journal.EventJournal;
import turtlelab.common.client.RemoteMember;
import turtlelab.common.labcontrol.SafetyRule;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.slowmotion.RaftEventSources;
import turtlelab.labctl.slowmotion.RuleSwitch;

/** The set of pollers for one lab, from its creation until it is destroyed. */
final class LabWatcher implements AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(150);
    private static final Duration MEMBERS_INTERVAL = Duration.ofMillis(400);
    private static final Duration IDLE_MEMBERS_INTERVAL = Duration.ofSeconds(3);
    private static final Duration SPLIT_INTERVAL = Duration.ofSeconds(1);

    private final EventJournal journal;

    private final Map<String, NodeWatcher> nodes = new ConcurrentHashMap<>();
    private final Map<Long, String> names = new ConcurrentHashMap<>();
    private final PollerGroup always;
    private final PollerGroup forReaders;
    private final KeyWatcher keys;
    private final ClusterLabels clusters;
    private volatile LiveLab lab;
    private boolean isRead;
    private Optional<Long> membersPolledAt = Optional.empty();
    private List<Long> appliedAtPoll = List.of();

    LabWatcher(LiveLab lab, EventJournal journal) {

        this.lab = lab;
        this.journal = journal;
        keys = new KeyWatcher(lab.time(), journal::publish);
        clusters = new ClusterLabels(journal::publish);
        forReaders = new PollerGroup(lab.time());
        always = new PollerGroup(lab.time());
        publishLab(lab); // before any poller publishes
        always.add(RaftEventSources.clock(() -> this.lab), journal::publish);
        always.add("faults", this::readFaults);
        always.add("members", this::pollMembersIfDue);
        always.add("split", this::checkSplit);
    }

    /** Adjusts the pollers to the current lab, and to whether the journal has readers. */
    void follow(LiveLab now) {
        lab = now;
        var current = namesIn(now);
        for (var name : List.copyOf(nodes.keySet())) {
            if (!current.contains(name)) {
                Objects.requireNonNull(nodes.remove(name)).close();
            }
        }
        publishLab(now);
        for (var node : now.spec().nodes()) {
            nodes.computeIfAbsent(
                    node.name(), _ -> new NodeWatcher(() -> lab, node, names, clusters, journal::publish));
        }
        serveReaders();
    }

    private void publishLab(LiveLab now) {
        journal.publish(new LabEvent.Lab(
                now.spec().engine().id(),
                now.spec().driver(),
                namesIn(now),
                new RuleSwitch(now).find().map(SafetyRule::warning)));
    }

    private static List<String> namesIn(LiveLab lab) {
        return lab.spec().nodes().stream().map(NodeSpec::name).toList();
    }

    private void serveReaders() {
        boolean wasRead = isRead;
        // In slow motion each message matters, also for a page that is opened later.
        isRead = journal.hasReaders() || journal.view().rate() < 1;
        if (!isRead) {
            forReaders.close();
            keys.close();
            return;
        }
        if (!wasRead) {
            RaftEventSources.sources(() -> lab, this::onFailedRpcs)
                    .forEach(source -> forReaders.add(source, this::onEvent));
        }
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

    private void onFailedRpcs(String name) {
        Optional.ofNullable(nodes.get(name)).ifPresent(NodeWatcher::signalFailures);
    }

    private void onEvent(LabEvent event) {
        if (event instanceof LabEvent.Role role) {
            health(role.name()).ifPresent(it -> it.onRole(role));
        } else {
            journal.publish(event);
        }
    }

    private Duration readFaults() {
        var faults = LabProvider.of(lab).activeFaults();
        journal.publish(
                new LabEvent.Faults(faults.stream().map(LabWatcher::fault).toList()));
        return POLL_INTERVAL;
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
        clusters.update(
                lab,
                view.inRole(LabEvent.RaftRole.LEADER).size() > 1
                        || view.clusters().size() > 1);
        return SPLIT_INTERVAL;
    }

    /** Each poll costs a connection, and members change only with an applied entry. */
    private Duration pollMembersIfDue() {
        var view = journal.view();
        var applied = view.nodes().stream()
                .flatMap(name -> view.log(name).stream())
                .map(LabEvent.Log::applied)
                .toList();
        var interval = applied.equals(appliedAtPoll) ? IDLE_MEMBERS_INTERVAL : MEMBERS_INTERVAL;
        if (membersPolledAt
                .filter(it -> lab.time().since(it).compareTo(interval) < 0)
                .isEmpty()) {
            appliedAtPoll = pollMembers() ? applied : List.of();
        }
        return POLL_INTERVAL;
    }

    /**
     * Queries the leader or, without one, the node with the highest applied index.
     *
     * @return whether it responded
     */
    private boolean pollMembers() {
        var view = journal.view();
        var furthest = view.nodes().stream()
                .filter(name -> !view.isInOtherCluster(name))
                .flatMap(name -> view.log(name).stream())
                .max(Comparator.comparingLong(LabEvent.Log::applied))
                .map(LabEvent.Log::name);
        var source = view.leader().or(() -> furthest);
        var members = new ArrayList<LabEvent.Member>();
        if (source.isPresent()) {
            LabProvider.of(lab)
                    .fetchMembers(lab.spec().node(source.get()))
                    .forEach((it, node) -> members.add(member(it, node)));
        }
        if (!members.isEmpty()) {
            publishMembers(source.orElseThrow(), members);
        }
        membersPolledAt = source.map(_ -> lab.time().nanos());
        return !members.isEmpty();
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
        nodes.values().forEach(NodeWatcher::close);
    }
}

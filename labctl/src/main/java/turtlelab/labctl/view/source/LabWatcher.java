package turtlelab.labctl.view.source;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import turtlelab.classroom.event.Event;
import turtlelab.classroom.journal.Journal;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.join.cluster.Member;
import turtlelab.labctl.fault.Faults;
import turtlelab.labctl.fault.kind.Fault;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.look.Membership;
import turtlelab.labctl.motion.Motion;
import turtlelab.labctl.render.Progress;

/**
 * The set of pollers for one lab, from its creation until it is destroyed.
 */
final class LabWatcher implements AutoCloseable {
    private static final Duration OFTEN = Duration.ofMillis(150);
    private static final Duration MEMBERS = Duration.ofMillis(400);

    private final Journal journal;

    private final Map<String, NodeWatcher> nodes = new ConcurrentHashMap<>();
    private final Map<Long, String> names = new ConcurrentHashMap<>();
    private final Rounds always;
    private final Rounds forReaders;
    private final KeyWatcher keys;
    private volatile LiveLab lab;
    private boolean isRead;
    private Optional<Long> membersAskedAt = Optional.empty();

    LabWatcher(LiveLab lab, Journal journal) {

        this.lab = lab;
        this.journal = journal;
        keys = new KeyWatcher(lab.time(), journal::tell);
        forReaders = new Rounds(lab.time());
        always = new Rounds(lab.time());
        tellLab(lab); // before any poller publishes
        always.add("faults", this::readFaults);
        always.add("members", this::askMembersIfDue);
    }

    /**
 * Adjusts the pollers to the current lab, and to whether the journal has readers.
 */
    void follow(LiveLab now) {
        lab = now;
        var there = namesIn(now);
        for (var name : List.copyOf(nodes.keySet())) {
            if (!there.contains(name)) {
                Objects.requireNonNull(nodes.remove(name)).close();
            }
        }
        tellLab(now);
        for (var node : now.lab().nodes()) {
            nodes.computeIfAbsent(
                    node.name(), _ -> new NodeWatcher(() -> lab, node, names, journal::tell));
        }
        serveReaders();
    }

    private void tellLab(LiveLab now) {
        journal.tell(new Event.Lab(now.lab().engine().word(), now.lab().driver(), namesIn(now)));
    }

    private static List<String> namesIn(LiveLab lab) {
        return lab.lab().nodes().stream().map(NodeSpec::name).toList();
    }

    private void serveReaders() {
        boolean wasRead = isRead;
        isRead = journal.isRead();
        if (!isRead) {
            forReaders.close();
            keys.close();
            return;
        }
        if (!wasRead) {
            Motion.sources(() -> lab, this::failing)
                    .forEach(source -> forReaders.add(source, this::seen));
        }
        if (keys.watched().flatMap(this::revision).isEmpty()) {
            lab.lab().nodes().stream()
                    .filter(node -> revision(node.name()).isPresent())
                    .findFirst()
                    .ifPresentOrElse(
                            it -> keys.watch(it.name(), lab.client(it), () -> revision(it.name())),
                            keys::close);
        }
    }

    private Optional<Long> revision(String name) {
        return vitals(name).flatMap(Vitals::revision);
    }

    private Optional<Vitals> vitals(String name) {
        return Optional.ofNullable(nodes.get(name)).map(NodeWatcher::vitals);
    }

    private void failing(String name) {
        Optional.ofNullable(nodes.get(name)).ifPresent(NodeWatcher::hasFailures);
    }

    private void seen(Event event) {
        if (event instanceof Event.Role role) {
            vitals(role.name()).ifPresent(it -> it.seen(role));
        } else {
            journal.tell(event);
        }
    }

    private Duration readFaults() {
        var faults = new Faults(lab, Progress.silent()).inForce();
        journal.tell(new Event.Faults(faults.stream().map(LabWatcher::fault).toList()));
        return OFTEN;
    }

    private static Event.Fault fault(Fault fault) {
        return new Event.Fault(
                fault.id(),
                fault.kind().toString(),
                fault.words(),
                fault.nodes(),
                fault.links().stream().map(it -> new Event.Link(it.from(), it.to())).toList(),
                Optional.of(fault.until()).filter(it -> it != Fault.FOR_EVER));
    }

    private Duration askMembersIfDue() {
        var isRecent = membersAskedAt.filter(it -> lab.time().since(it).compareTo(MEMBERS) < 0);
        if (isRecent.isEmpty()) {
            askMembers();
        }
        return OFTEN;
    }

    /**
 * Queries the leader or, without one, the node with the highest applied index.
 */
    private void askMembers() {
        var picture = journal.picture();
        var furthest =
                picture.nodes().stream()
                        .flatMap(name -> picture.log(name).stream())
                        .max(Comparator.comparingLong(Event.Log::applied))
                        .map(Event.Log::name);
        var witness = picture.leader().or(() -> furthest);
        witness.flatMap(name -> Membership.by(lab, lab.lab().node(name)))
                .map(known -> known.members().stream().map(this::member).toList())
                .ifPresent(members -> journal.tell(new Event.Members(members)));
        membersAskedAt = witness.map(_ -> lab.time().nanos());
    }

    private Event.Member member(Member member) {
        var name =
                lab.lab().nodes().stream()
                        .filter(node -> member.peerUrls().contains(lab.urls(node).peer()))
                        .map(NodeSpec::name)
                        .findFirst()
                        .orElse(member.name().isEmpty() ? member.hex() : member.name());
        names.put(member.id(), name);
        return new Event.Member(member.hex(), name, member.learner(), member.started());
    }

    @Override
    public void close() {
        forReaders.close();
        keys.close();
        always.close();
        nodes.values().forEach(NodeWatcher::close);
    }
}

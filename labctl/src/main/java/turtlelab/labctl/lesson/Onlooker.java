package turtlelab.labctl.lesson;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import turtlelab.classroom.lesson.check.Clauses;
import turtlelab.classroom.lesson.check.Scene;
import turtlelab.classroom.lesson.check.Word;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.join.base.InParallel;
import turtlelab.join.cluster.Member;
import turtlelab.join.cluster.PeerPort;
import turtlelab.labctl.cert.Bearer;
import turtlelab.labctl.client.KeyValueClient;
import turtlelab.labctl.client.NodeStatus;
import turtlelab.labctl.fault.Book;
import turtlelab.labctl.fault.kind.Fault;
import turtlelab.labctl.lab.LiveLab;

/**
 * An observer that probes all nodes of a lab concurrently, collecting only what a lesson's conditions need.
 */
record Onlooker(LiveLab lab, List<Clauses> asked) {
    private static final Duration LIMIT = Duration.ofSeconds(2);
    private static final String PROBE = "lesson-probe";

    private record Seen(NodeSpec node, Optional<NodeProcess> process, Optional<NodeStatus> status) {
        long term() {
            return status.map(NodeStatus::term).orElse(0L);
        }
    }

    /**
 * What is known without probing: node names and URLs.
 */
    static Scene outline(LiveLab lab) {
        var nodes =
                lab.lab().nodes().stream()
                        .map(it -> node(lab, it, Scene.State.STOPPED, 0))
                        .toList();
        return new Scene(nodes, "", List.of(), 0, List.of(), Map.of(), Scene.NO_WRITE);
    }

    private static Scene.Node node(LiveLab lab, NodeSpec node, Scene.State state, long term) {
        return new Scene.Node(node.name(), lab.endpoint(node), lab.urls(node).peer(), state, term);
    }

    /**
 * Probes the lab.
 * @param measures whether to time a write, if a condition needs that
 */
    Scene look(boolean measures) throws InterruptedException {
        var all = InParallel.map(lab.lab().nodes(), this::see);
        var answering = all.stream().filter(it -> it.status().isPresent()).toList();
        var leaders =
                answering.stream().filter(it -> it.status().orElseThrow().isLeader()).toList();
        var leader = leaders.stream().max(Comparator.comparingLong(Seen::term)).map(Seen::node);
        var witness = leader.or(() -> answering.stream().map(Seen::node).findFirst());
        return new Scene(
                all.stream()
                        .map(it -> node(lab, it.node(), state(it, leaders), it.term()))
                        .toList(),
                leader.map(NodeSpec::name).orElse(""),
                witness.map(this::members).orElse(List.of()),
                values(Word.CLUSTERS).isEmpty() ? 0 : clusters(all),
                new Book(lab.lodge()).climate().faults().stream().map(Fault::words).toList(),
                witness.map(this::keys).orElse(Map.of()),
                leader.filter(_ -> measures && !values(Word.WRITE_MS).isEmpty())
                        .map(this::writeMillis)
                        .orElse(Scene.NO_WRITE));
    }

    private List<String> values(Word word) {
        return asked.stream().flatMap(it -> it.get(word).stream()).distinct().toList();
    }

    private Seen see(NodeSpec node) {
        var process = lab.process(node);
        var status =
                process.filter(it -> !it.paused()).flatMap(_ -> lab.client(node).status().found());
        return new Seen(node, process, status);
    }

    private static Scene.State state(Seen seen, List<Seen> leaders) {
        if (seen.process().isEmpty()) {
            return Scene.State.STOPPED;
        }
        if (seen.process().get().paused()) {
            return Scene.State.PAUSED;
        }
        return seen.status().map(own -> following(own, leaders)).orElse(Scene.State.LOST);
    }

    private static Scene.State following(NodeStatus own, List<Seen> leaders) {
        return leaders.stream()
                .flatMap(it -> it.status().stream())
                .filter(it -> it.memberId() == own.leader() && !own.isCorrupt())
                .map(
                        it ->
                                own.appliedIndex() < it.commitIndex()
                                        ? Scene.State.BEHIND
                                        : Scene.State.CURRENT)
                .findFirst()
                .orElse(Scene.State.LOST);
    }

    private List<Scene.Member> members(NodeSpec witness) {
        return peerPort(witness).members().orElse(List.of()).stream()
                .map(it -> new Scene.Member(it.hex(), name(it), it.learner()))
                .toList();
    }

    private String name(Member member) {
        return lab.lab().nodes().stream()
                .filter(it -> member.peerUrls().contains(lab.urls(it).peer()))
                .map(NodeSpec::name)
                .findFirst()
                .orElse(member.name());
    }

    private int clusters(List<Seen> all) throws InterruptedException {
        var running = all.stream().filter(it -> it.process().isPresent()).map(Seen::node).toList();
        var ids = InParallel.map(running, this::clusterId);
        return (int) ids.stream().flatMap(Optional::stream).distinct().count();
    }

    private Optional<String> clusterId(NodeSpec node) {
        try {
            return Optional.of(peerPort(node).clusterId());
        } catch (IOException _) {
            return Optional.empty(); // no response
        }
    }

    private PeerPort peerPort(NodeSpec node) {
        var url = lab.lab().url(lab.driver().reach(node, lab.lab().ports().peer()));
        return new PeerPort(url, LIMIT, lab.tls(Bearer.VISITOR));
    }

    /** As this node has them: a look must not wait for a quorum. */
    private Map<String, String> keys(NodeSpec witness) {
        var client = new KeyValueClient(lab.client(witness));
        var keys = new TreeMap<String, String>();
        for (var key : values(Word.KEY)) {
            client.get(key, KeyValueClient.Consistency.SERIALIZABLE)
                    .found()
                    .flatMap(it -> it)
                    .ifPresent(value -> keys.put(key, value));
        }
        return keys;
    }

    private long writeMillis(NodeSpec leader) {
        var client = new KeyValueClient(lab.client(leader));
        long began = lab.time().nanos();
        return client.put(PROBE, "how long does a write take?")
                .found()
                .map(_ -> lab.time().since(began).toMillis())
                .orElse(Scene.NO_WRITE);
    }
}

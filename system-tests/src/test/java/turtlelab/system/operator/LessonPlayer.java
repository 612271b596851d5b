package turtlelab.system.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import turtlelab.classroom.slowmotion.TimeController;
import turtlelab.common.base.Json;
import turtlelab.common.labclock.RaftStatusReport;
import turtlelab.labctl.cli.Labctl;
import turtlelab.labctl.fault.relay.MessageEvent;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.provider.LabFinder;

/** A participant in a paused lesson. Once the step is done, each further move does nothing. */
final class LessonPlayer {
    static final List<String> NODES = List.of("turtle1", "turtle2", "turtle3");

    private final OperatedLab terminal;
    private final LiveLab lab;
    private final TimeController time;
    private JsonNode state;

    LessonPlayer(OperatedLab terminal, Path folder, String lesson) {
        this.terminal = terminal;
        assertThat(terminal.labctl("lesson start " + lesson).exitCode()).isZero();
        lab = LabFinder.findIn(Labctl.session(System.getenv(), folder)).orElseThrow();
        time = new TimeController(lab);
        state = check();
    }

    JsonNode check() {
        state = Json.read(terminal.labctl("lesson check --json").output());
        return state;
    }

    boolean isDone() {
        return state.path("met").asBoolean();
    }

    boolean isDeadEnd() {
        return state.path("deadEnd").asBoolean();
    }

    /** The reports of the running nodes. */
    Map<String, RaftStatusReport> nodes() {
        return time.nodes();
    }

    /** The entries of each running node, without those that a new cluster writes in no fixed order. */
    Map<String, List<RaftStatusReport.LogLine>> describeLogs() {
        var logs = new TreeMap<String, List<RaftStatusReport.LogLine>>();
        for (var node : nodes().entrySet()) {
            var entries = new ArrayList<>(node.getValue().log().entries());
            entries.removeIf(it -> it.kind().matches("name|version"));
            logs.put(node.getKey(), entries);
        }
        return logs;
    }

    boolean leads(String node) {
        return nodes().get(node).standing().office() == RaftStatusReport.RaftRole.LEADER;
    }

    List<MessageEvent> held() throws InterruptedException {
        return time.held();
    }

    /** Runs a command, which must succeed, also in a step that is done. */
    void run(String line) {
        var before = nodes();
        assertThat(terminal.labctl(line).exitCode()).as(line).isZero();
        if (line.startsWith("time deliver")) {
            nodes().forEach((name, now) -> assertNoChangeIsCalledIgnored(before.getOrDefault(name, now), now));
        }
        check();
    }

    /** Only if a node has received a single message is it known which one has changed it. */
    private static void assertNoChangeIsCalledIgnored(RaftStatusReport before, RaftStatusReport after) {
        if (after.arrivals() == before.arrivals() + 1 && !after.standing().equals(before.standing())) {
            assertThat(after.rejections())
                    .filteredOn(it -> !before.rejections().contains(it))
                    .as("the message that led from %s to %s", before.standing(), after.standing())
                    .noneMatch(it -> it.reason().startsWith("ignores"));
        }
    }

    void move(String line) {
        if (!isDone()) {
            run(line);
        }
    }

    /** Sends a request, and returns when the node has received it. The response may need further moves. */
    void send(String node, String request) {
        if (!isDone()) {
            send(node, request, "", RaftStatusReport::calls);
        }
    }

    /**
     * Sends a write that may read this input, also in a step that is done. It returns when the leader has appended the
     * entry, or has begun the ReadIndex round that comes before the change of a password.
     */
    void propose(String leader, String request, String input) {
        send(leader, request, input, it -> List.of(it.log().last(), it.confirmingRead()));
    }

    /** The client runs in the background. It has reached the node when this part of the node's report changes. */
    private void send(String node, String request, String input, Function<RaftStatusReport, ?> sign) {
        var before = sign.apply(nodes().get(node));
        var line = "ctl --endpoints=%s %s".formatted(lab.endpoint(lab.spec().node(node)), request);
        var client = Thread.ofPlatform().daemon().start(() -> terminal.labctl(line, input));
        eventually(
                node + " receives " + request,
                () -> !client.isAlive() || !sign.apply(nodes().get(node)).equals(before));
        check();
    }

    /** One of the commands behind the stage's buttons. Messages are likelier than the others, as in a class. */
    String chooseMove(RandomGenerator random) throws InterruptedException {
        var node = NODES.get(random.nextInt(NODES.size()));
        var held = held();
        if (!held.isEmpty() && random.nextInt(3) > 0) {
            var which = random.nextInt(3) == 0
                    ? "--all"
                    : String.valueOf(held.get(random.nextInt(held.size())).number());
            return (random.nextInt(3) == 0 ? "time drop " : "time deliver --no-delay ") + which;
        }
        if (!nodes().containsKey(node)) {
            return "start " + node;
        }
        return leads(node) || random.nextInt(3) == 0 ? "kill " + node : "time timeout " + node;
    }
}

package turtlelab.features;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import turtlelab.classroom.event.Event;
import turtlelab.classroom.event.Source;
import turtlelab.classroom.journal.Journal;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.stage.Patience;
import turtlelab.join.base.Deadline;
import turtlelab.join.base.Thorough;
import turtlelab.join.motion.Pace;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.fault.Faults;
import turtlelab.labctl.fault.kind.Wish;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.Lab;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Ports;
import turtlelab.labctl.lab.Relayed;
import turtlelab.labctl.lab.action.Down;
import turtlelab.labctl.lab.action.Start;
import turtlelab.labctl.lab.action.Up;
import turtlelab.labctl.lab.look.Look;
import turtlelab.labctl.lab.look.NodeReport;
import turtlelab.labctl.motion.Motion;
import turtlelab.labctl.motion.Timekeeper;
import turtlelab.labctl.relay.Passing;
import turtlelab.labctl.render.Progress;
import turtlelab.labctl.setting.Settings;
import turtlelab.labctl.view.source.Lookout;
import turtlelab.labctl.warden.GateLine;

/**
 * Tests on three real nodes whose clock is slowed, paused and stepped manually.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
class SlowMotionIT {

    private static final Duration LIMIT = Patience.ofSeconds(60);
    private static final Duration GLANCE = Duration.ofMillis(20);
    private static final int MOST_STEPS = 100;

    /**
 * Timeouts long enough that a busy host causes no election.
 */
    private static final Settings SETTINGS = Settings.NONE.with("election-timeout", "3000");

    private final HttpClient http = NodeClient.transport();
    private final Queue<Event> seen = new ConcurrentLinkedQueue<>();
    private final List<Thread> sources = new ArrayList<>();
    private LiveLab lab;
    private Timekeeper time;

    @BeforeAll
    void raise(@TempDir Path folder) throws InterruptedException {
        var nodes =
                IntStream.of(1, 2, 3)
                        .mapToObj(
                                i ->
                                        new NodeSpec(
                                                "turtle" + i, "127.0.125.1" + i, "10.0.125.1" + i))
                        .toList();
        var plan = new Lab("local", Engine.TURTLED, "t", "256m", Ports.STANDARD, "box", nodes);
        lab = LiveLab.on(plan.withSettings(SETTINGS), new LabFolder(folder.resolve(".lab")));
        time = new Timekeeper(lab);
        new Up(lab, Progress.silent(), LIMIT).run(Relayed.PEERS);
    }

    @AfterEach
    void runAgain() throws InterruptedException {
        for (var source : sources) {
            source.interrupt();
            assertThat(source.join(LIMIT)).isTrue();
        }
        sources.clear();
        seen.clear();
        time.set(Pace.FULL);
        new Start(lab, Progress.silent(), LIMIT).run(lab.lab().nodes());
    }

    @AfterAll
    void takeDownWhileTimeStands() throws InterruptedException {
        try {
            time.set(Pace.HAND);
        } finally {
            new Down(lab, Progress.silent(), LIMIT).run();
        }
        assertThat(lab.folder().path()).doesNotExist();
    }

    @Test
    void aWriteIsCommittedByTheFirstAcceptanceThatIsLetThrough() throws Exception {
        watch(sources());
        var leader = leader();
        await(() -> seen(Event.Message.class).anyMatch(it -> it.kind().equals("heartbeat")));
        time.set(Pace.HAND);
        var write = put(leader, "greeting");
        await(() -> entry(leader.name(), "greeting").isPresent());
        long index = entry(leader.name(), "greeting").orElseThrow().index();

        var append = stepUntilHeld("append", index);
        assertThat(entry(append.link().to(), "greeting")).isEmpty();
        time.go(Optional.of(append.number()));
        await(() -> entry(append.link().to(), "greeting").isPresent());
        var accepted = stepUntilHeld("append-accepted", index);
        assertThat(write).isNotDone();
        assertThat(Look.at(lab).allHealthy()).isTrue();

        time.go(Optional.of(accepted.number()));
        assertThat(write.get(LIMIT.toSeconds(), TimeUnit.SECONDS).statusCode()).isEqualTo(201);
        assertThat(lab.client(leader).status().found().orElseThrow().commitIndex())
                .isEqualTo(index);
        assertThat(seen(Event.Message.class).filter(it -> it.number() == append.number()))
                .extracting(Event.Message::fate)
                .containsExactly(Event.Fate.HELD, Event.Fate.PASSED);
        assertThat(seen(Event.Clock.class)).extracting(Event.Clock::rate).containsExactly(1.0, 0.0);
    }

    @Test
    void anErrorThatTheLensHasCountedComesIntoThePicture() throws Exception {
        var journal =
                new Journal(InstantSource.system(), lab.time(), GLANCE, it -> seen.add(it.event()));
        var leader = leader();
        try (var _ = new Lookout(() -> Optional.of(lab), journal, lab.time(), List.of())) {
            var deadline = Deadline.in(LIMIT, lab.time());
            while (seen(Event.Moment.class).noneMatch(it -> it.text().contains("OutOfRange"))) {
                assertThat(deadline.isOver()).as("over, after %s", seen).isFalse();
                var news = journal.news(journal.news(0).last());
                if (news.picture().log(leader.name()).flatMap(Event.Log::last).isPresent()) {
                    post(leader, "/v3/kv/range", "{\"key\":\"aw==\",\"revision\":999999}");
                }
            }
        }
    }

    @Test
    void anElectionTakesPlaceOneMessageAfterTheOtherAndTheDeadLeaderStartsAgain() throws Exception {
        watch(sources().subList(0, 1)); // only the Raft inspectors: messages need no delay
        var old = leader();
        long term = term();
        time.set(Pace.HAND);
        var faults = new Faults(lab, Progress.silent());
        faults.add(Wish.parse("kill " + old.name()), true);
        var kinds = new ArrayList<String>();
        for (int step = 0; step < MOST_STEPS && Look.at(lab).leader().isEmpty(); step++) {
            var held = time.held();
            held.stream().limit(1).forEach(it -> kinds.add(it.kind()));
            var _ = held.isEmpty() ? time.next() : time.go(Optional.empty());
        }
        assertThat(kinds)
                .containsSubsequence("pre-vote", "pre-vote-granted", "vote", "vote-granted");
        assertThat(term()).isGreaterThan(term);
        var heir = leader().name();
        await(() -> roles(heir).contains(Event.Office.LEADER));
        assertThat(roles(heir)).containsSubsequence(Event.Office.ASKING, Event.Office.CANDIDATE);

        seen.clear();
        faults.healOwn();
        await(() -> roles(old.name()).contains(Event.Office.FOLLOWER));
        await(
                () ->
                        seen(Event.Patience.class)
                                        .filter(it -> it.name().equals(old.name()))
                                        .count()
                                > 3);
        assertThat(seen(Event.Patience.class).filter(it -> it.name().equals(old.name())).distinct())
                .as("its time stands, too")
                .hasSize(1);
    }

    @Test
    void manyChangesOfPaceUnderLoadCauseNoElection() throws Exception {
        var leader = leader();
        long term = term();
        var done = new AtomicBoolean();
        var answers = new ConcurrentLinkedQueue<Integer>();
        int changes = Thorough.times(200, 1000);
        var chance = new SplittableRandom(25);
        var paces = List.of(Pace.values());
        var loads = lab.lab().nodes().stream().map(it -> load(it, done, answers)).toList();
        try (var gate = new GateLine(lab.lodge())) {
            await(() -> !answers.isEmpty());
            for (int change = 0, at = 0; change < changes; change++) {
                at = (at + chance.nextInt(1, paces.size())) % paces.size();
                gate.set(paces.get(at), Duration.ofMillis(100));
                lab.time().pause(Duration.ofMillis(paces.get(at) == Pace.FULL ? 15 : 1));
            }
        } finally {
            done.set(true);
            time.set(Pace.FULL);
        }
        for (var load : loads) {
            load.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        }
        assertThat(answers).hasSizeGreaterThan(10).isSubsetOf(200, 201);
        assertThat(leader()).isEqualTo(leader);
        assertThat(term()).isEqualTo(term);
    }

    @Test
    void aLeaseAndARequestOutliveTheirTimeWhileItStands() throws Exception {
        Thorough.only("waits until both would be over");
        var leader = leader();
        assertThat(post(leader, "/v3/lease/grant", "{\"ID\":7,\"TTL\":5}")).contains("\"7\"");
        time.set(Pace.HAND);
        var write = put(leader, "patient");
        assertThat(Deadline.in(Duration.ofSeconds(13), lab.time()).await(GLANCE, write::isDone))
                .isFalse();
        time.set(Pace.FULL);
        assertThat(write.get(LIMIT.toSeconds(), TimeUnit.SECONDS).statusCode()).isEqualTo(201);
        assertThat(post(leader, "/v3/lease/timetolive", "{\"ID\":7}")).contains("grantedTTL");
    }

    /**
 * Delivers any older messages that are queued ahead.
 */
    private Passing stepUntilHeld(String kind, long index) throws InterruptedException {
        var deadline = Deadline.in(LIMIT, lab.time());
        while (!deadline.isOver()) {
            var held = time.held();
            var wanted =
                    held.stream()
                            .filter(it -> it.kind().equals(kind) && it.index() == index)
                            .findFirst();
            var older = held.stream().filter(it -> !it.routine() && it.index() < index).findFirst();
            if (older.isPresent()) {
                time.go(older.map(Passing::number));
            } else if (wanted.isPresent()) {
                return wanted.get();
            }
            lab.time().pause(GLANCE);
        }
        throw new AssertionError("no " + kind + " among " + time.held());
    }

    private CompletableFuture<Boolean> load(
            NodeSpec node, AtomicBoolean done, Queue<Integer> answers) {
        return put(node, "load")
                .thenComposeAsync(
                        answer -> {
                            answers.add(answer.statusCode());
                            return done.get()
                                    ? CompletableFuture.completedFuture(true)
                                    : load(node, done, answers);
                        });
    }

    private void watch(List<Source> which) {
        which.forEach(source -> sources.add(Thread.ofVirtual().start(() -> follow(source))));
    }

    private void follow(Source source) {
        try {
            source.follow(seen::add);
        } catch (InterruptedException _) { // the test is over
            return;
        }
    }

    private <T> Stream<T> seen(Class<T> type) {
        return seen.stream().filter(type::isInstance).map(type::cast);
    }

    private List<Event.Office> roles(String node) {
        return seen(Event.Role.class)
                .filter(it -> it.name().equals(node))
                .map(Event.Role::role)
                .toList();
    }

    private Optional<Event.Entry> entry(String node, String key) {
        return seen(Event.Log.class)
                .filter(it -> it.name().equals(node))
                .flatMap(it -> it.entries().stream())
                .filter(it -> it.kind().equals("put") && it.key().endsWith(key))
                .findFirst();
    }

    private NodeSpec leader() throws InterruptedException {
        return Look.settled(lab, LIMIT).leader().orElseThrow().node();
    }

    private long term() throws InterruptedException {
        return Look.settled(lab, LIMIT).leader().flatMap(NodeReport::status).orElseThrow().term();
    }

    private CompletableFuture<HttpResponse<String>> put(NodeSpec node, String key) {
        var url = URI.create(lab.endpoint(node) + "/v2/keys/" + key + "?value=v");
        var request = HttpRequest.newBuilder(url).PUT(HttpRequest.BodyPublishers.noBody());
        return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private String post(NodeSpec node, String path, String json) throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create(lab.endpoint(node) + path))
                        .timeout(LIMIT)
                        .POST(HttpRequest.BodyPublishers.ofString(json));
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
    }

    private void await(BooleanSupplier condition) throws InterruptedException {
        assertThat(Deadline.in(LIMIT, lab.time()).await(GLANCE, condition)).as("in time").isTrue();
    }

    private List<Source> sources() {
        return Motion.sources(() -> lab, _ -> {});
    }
}

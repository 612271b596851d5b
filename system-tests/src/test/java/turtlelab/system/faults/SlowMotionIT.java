package turtlelab.system.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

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
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.event.LabEventSource;
import turtlelab.classroom.journal.EventJournal;
import turtlelab.classroom.slowmotion.RaftEventSources;
import turtlelab.classroom.slowmotion.TimeController;
import turtlelab.classroom.view.source.LabMonitor;
import turtlelab.common.base.ChangeSignal;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.common.fixture.ThoroughMode;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.common.labclock.RaftStatusReport;
import turtlelab.common.labcontrol.LabSocket;
import turtlelab.common.labcontrol.LongPoll;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fault.FaultInjector;
import turtlelab.labctl.fault.control.RelayControlClient;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fault.relay.MessageEvent;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Ports;
import turtlelab.labctl.lab.RelayMode;
import turtlelab.labctl.lab.action.DownAction;
import turtlelab.labctl.lab.action.StartAction;
import turtlelab.labctl.lab.action.UpAction;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.NodeReport;
import turtlelab.labctl.render.ProgressReporter;
import turtlelab.labctl.setting.LabSettings;

/** Tests on three real nodes whose clock is slowed, paused and stepped manually. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
class SlowMotionIT {

    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(60);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final int MAX_STEPS = 100;

    /** Timeouts long enough that a busy host causes no election. */
    private static final LabSettings SETTINGS = LabSettings.NONE.with("election-timeout", "3000");

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Queue<LabEvent> seen = new ConcurrentLinkedQueue<>();
    private final List<Thread> sources = new ArrayList<>();
    private final ChangeSignal changes = new ChangeSignal();
    private LiveLab lab;
    private TimeController time;

    @BeforeAll
    void createLab(@TempDir Path folder) throws InterruptedException {
        var network = TestNetwork.allocate();
        var nodes = IntStream.of(1, 2, 3)
                .mapToObj(i -> new NodeSpec("turtle" + i, network.address(i), "10.0.125.1" + i))
                .toList();
        var plan = new LabSpec("local", Engine.TURTLED, "t", "256m", Ports.STANDARD, "box", nodes);
        lab = LiveLab.on(plan.withSettings(SETTINGS), new LabFolder(folder.resolve(".lab")));
        time = new TimeController(lab);
        new UpAction(lab, ProgressReporter.silent(), TIMEOUT).run(RelayMode.PEERS);
    }

    @AfterEach
    void runAgain() throws InterruptedException {
        for (var source : sources) {
            source.interrupt();
            assertThat(source.join(TIMEOUT)).isTrue();
        }
        sources.clear();
        seen.clear();
        time.set(ClockSpeed.FULL);
        new StartAction(lab, ProgressReporter.silent(), TIMEOUT).run(lab.spec().nodes());
    }

    @AfterAll
    void takeDownWhileTimeIsPaused() throws InterruptedException {
        try {
            time.set(ClockSpeed.HAND);
        } finally {
            new DownAction(lab, ProgressReporter.silent(), TIMEOUT).run();
        }
        assertThat(lab.folder().path()).doesNotExist();
    }

    @Test
    void aWriteIsCommittedByTheFirstDeliveredAcknowledgement() throws Exception {
        watch(sources());
        var leader = leader();
        awaitEvent(
                "a heartbeat is seen", LabEvent.Message.class, it -> it.kind().equals("heartbeat"));
        time.set(ClockSpeed.HAND);
        var write = put(leader, "greeting");
        eventually(
                "the leader has the entry",
                () -> entry(leader.name(), "greeting").isPresent());
        long index = entry(leader.name(), "greeting").orElseThrow().index();

        var append = stepUntilHeld("append", index);
        assertThat(entry(append.link().to(), "greeting")).isEmpty();
        assertThat(append.fields())
                .containsEntry("prevLogIndex", index - append.entries())
                .containsKeys("prevLogTerm", "leaderCommit");
        time.deliverHeld(Optional.of(append.number()));
        eventually(
                "the follower has the entry",
                () -> entry(append.link().to(), "greeting").isPresent());
        var accepted = stepUntilHeld("append-accepted", index);
        assertThat(write).isNotDone();
        assertThat(new ClusterProbe(lab).probe().allHealthy()).isTrue();

        time.deliverHeld(Optional.of(accepted.number()));
        assertThat(write.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS).statusCode())
                .isEqualTo(201);
        assertThat(lab.client(leader).status().toOptional().orElseThrow().commitIndex())
                .isEqualTo(index);
        assertThat(seen(LabEvent.Message.class).filter(it -> it.number() == append.number()))
                .extracting(LabEvent.Message::fate)
                .containsExactly(LabEvent.Delivery.HELD, LabEvent.Delivery.PASSED);
        changes.signal();
        awaitEvent("the clock stands", LabEvent.Clock.class, it -> it.rate() == 0);
        assertThat(seen(LabEvent.Clock.class)).extracting(LabEvent.Clock::rate).containsExactly(1.0, 0.0);
    }

    @Test
    void aWriteEndsTheLongPollOfANode() throws Exception {
        var leader = leader();
        var request = new LongPoll(Duration.ofSeconds(99), RaftStatusReport.request(0, 0)).line();
        try (var node = new LabSocket(lab.driver().location(leader).data().onHost()).connect()) {
            node.send(request);
            var report = node.receive(RaftStatusReport.class, TIMEOUT);
            var write = put(leader, "pushed");
            for (int i = 0; i < MAX_STEPS && !report.log().toString().contains("pushed"); i++) {
                node.send(request);
                report = node.receive(RaftStatusReport.class, TIMEOUT);
            }

            assertThat(report.log().entries()).anyMatch(it -> it.key().contains("pushed"));
            assertThat(write).succeedsWithin(TIMEOUT);
        }
    }

    @Test
    void anErrorCountedByTheInspectorAppearsInTheView() throws Exception {
        var journal = new EventJournal(InstantSource.system(), lab.time(), POLL_INTERVAL, it -> seen.add(it.event()));
        var leader = leader();
        try (var _ = new LabMonitor(() -> Optional.of(lab), journal, lab.time(), List.of())) {
            var deadline = Deadline.in(TIMEOUT, lab.time());
            while (seen(LabEvent.Moment.class).noneMatch(it -> it.text().contains("no such rev"))) {
                assertThat(deadline.isOver()).as("over, after %s", seen).isFalse();
                var update = journal.poll(journal.poll(0).last());
                if (update.view().log(leader.name()).flatMap(LabEvent.Log::last).isPresent()) {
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
        time.set(ClockSpeed.HAND);
        var faultInjector = new FaultInjector(lab, ProgressReporter.silent());
        faultInjector.add(FaultSpec.parse("kill " + old.name()), true);
        var kinds = new ArrayList<String>();
        for (int step = 0;
                step < MAX_STEPS && new ClusterProbe(lab).probe().leader().isEmpty();
                step++) {
            var held = time.held();
            held.stream().limit(1).forEach(it -> kinds.add(it.kind()));
            var _ = held.isEmpty() ? time.next() : time.deliverHeld(Optional.empty());
        }
        assertThat(kinds).containsSubsequence("pre-vote", "pre-vote-granted", "vote", "vote-granted");
        assertThat(term()).isGreaterThan(term);
        var heir = leader().name();
        eventually(heir + " leads", () -> roles(heir), it -> it.contains(LabEvent.RaftRole.LEADER));
        assertThat(roles(heir)).containsSubsequence(LabEvent.RaftRole.ASKING, LabEvent.RaftRole.CANDIDATE);

        seen.clear();
        faultInjector.healOwn();
        changes.signal();
        eventually("the old leader follows", () -> roles(old.name()), it -> it.contains(LabEvent.RaftRole.FOLLOWER));
        eventually(
                "its timer was reported four times",
                () -> seen(LabEvent.Patience.class)
                        .filter(it -> it.name().equals(old.name()))
                        .count(),
                it -> it > 3);
        assertThat(seen(LabEvent.Patience.class)
                        .filter(it -> it.name().equals(old.name()))
                        .distinct())
                .as("its time stands, too")
                .hasSize(1);
    }

    @Test
    void manyChangesOfPaceUnderLoadCauseNoElection() throws Exception {
        var leader = leader();
        long term = term();
        var done = new AtomicBoolean();
        var responses = new ConcurrentLinkedQueue<Integer>();
        int changes = ThoroughMode.times(200, 1000);
        var random = new SplittableRandom(25);
        var paces = List.of(ClockSpeed.values());
        var loads =
                lab.spec().nodes().stream().map(it -> load(it, done, responses)).toList();
        try (var gate = new RelayControlClient(lab.faultDaemon())) {
            eventually("a write has a response", () -> !responses.isEmpty());
            for (int change = 0, at = 0; change < changes; change++) {
                at = (at + random.nextInt(1, paces.size())) % paces.size();
                gate.set(paces.get(at), Duration.ofMillis(100));
                lab.time().pause(Duration.ofMillis(paces.get(at) == ClockSpeed.FULL ? 15 : 1));
            }
        } finally {
            done.set(true);
            time.set(ClockSpeed.FULL);
        }
        for (var load : loads) {
            load.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        }
        assertThat(responses).hasSizeGreaterThan(10).isSubsetOf(200, 201);
        assertThat(leader()).isEqualTo(leader);
        assertThat(term()).isEqualTo(term);
    }

    @Test
    @Tag(LongTags.EXTENDED)
    void leasesAndRequestsDoNotExpireWhileTimeIsPaused() throws Exception {
        var leader = leader();
        // The TTL is shorter than the pause, but outlasts the steps before and after it on a busy machine.
        assertThat(post(leader, "/v3/lease/grant", "{\"ID\":7,\"TTL\":10}")).contains("\"7\"");
        time.set(ClockSpeed.HAND);
        var write = put(leader, "patient");
        assertThat(Deadline.in(Duration.ofSeconds(13), lab.time()).await(POLL_INTERVAL, write::isDone))
                .isFalse();
        time.set(ClockSpeed.FULL);
        assertThat(write.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS).statusCode())
                .isEqualTo(201);
        assertThat(post(leader, "/v3/lease/timetolive", "{\"ID\":7}")).contains("grantedTTL");
    }

    /** Delivers any older messages that are queued ahead. */
    private MessageEvent stepUntilHeld(String kind, long index) throws InterruptedException {
        var deadline = Deadline.in(TIMEOUT, lab.time());
        while (!deadline.isOver()) {
            var held = time.held();
            var wanted = held.stream()
                    .filter(it -> it.kind().equals(kind) && it.index() == index)
                    .findFirst();
            var older = held.stream()
                    .filter(it -> !it.routine() && it.index() < index)
                    .findFirst();
            if (older.isPresent()) {
                time.deliverHeld(older.map(MessageEvent::number));
            } else if (wanted.isPresent()) {
                return wanted.get();
            }
            lab.time().pause(POLL_INTERVAL);
        }
        throw new AssertionError("no " + kind + " among " + time.held());
    }

    private CompletableFuture<Boolean> load(NodeSpec node, AtomicBoolean done, Queue<Integer> responses) {
        return put(node, "load").thenComposeAsync(answer -> {
            responses.add(answer.statusCode());
            return done.get() ? CompletableFuture.completedFuture(true) : load(node, done, responses);
        });
    }

    private void watch(List<LabEventSource> which) {
        which.forEach(source -> sources.add(Thread.ofVirtual().start(() -> follow(source))));
    }

    private void follow(LabEventSource source) {
        try {
            source.follow(seen::add);
        } catch (InterruptedException _) { // the test is over
            return;
        }
    }

    private <T> Stream<T> seen(Class<T> type) {
        return seen.stream().filter(type::isInstance).map(type::cast);
    }

    private List<LabEvent.RaftRole> roles(String node) {
        return seen(LabEvent.Role.class)
                .filter(it -> it.name().equals(node))
                .map(LabEvent.Role::role)
                .toList();
    }

    private Optional<LabEvent.Entry> entry(String node, String key) {
        return seen(LabEvent.Log.class)
                .filter(it -> it.name().equals(node))
                .flatMap(it -> it.entries().stream())
                .filter(it -> it.kind().equals("put") && it.key().endsWith(key))
                .findFirst();
    }

    private NodeSpec leader() throws InterruptedException {
        return new ClusterProbe(lab).settle(TIMEOUT).leader().orElseThrow().node();
    }

    private long term() throws InterruptedException {
        return new ClusterProbe(lab)
                .settle(TIMEOUT)
                .leader()
                .flatMap(NodeReport::status)
                .orElseThrow()
                .term();
    }

    private CompletableFuture<HttpResponse<String>> put(NodeSpec node, String key) {
        var url = URI.create(lab.endpoint(node) + "/v2/keys/" + key + "?value=v");
        var request = HttpRequest.newBuilder(url).PUT(HttpRequest.BodyPublishers.noBody());
        return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private String post(NodeSpec node, String path, String json) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(lab.endpoint(node) + path))
                .timeout(TIMEOUT)
                .POST(HttpRequest.BodyPublishers.ofString(json));
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
    }

    private <T> void awaitEvent(String what, Class<T> type, Predicate<T> expected) {
        eventually(what, () -> seen(type).toList(), it -> it.stream().anyMatch(expected));
    }

    private List<LabEventSource> sources() {
        var observer = new RaftEventSources.NodeObserver() {
            @Override
            public Duration keepAliveInterval() {
                return Duration.ofMillis(300);
            }

            @Override
            public void onFailedCall(String node) {}

            @Override
            public void onSilence(String node) {}
        };
        return List.of(
                RaftEventSources.nodes(() -> lab, changes, observer),
                RaftEventSources.messages(() -> lab),
                RaftEventSources.clock(() -> lab, changes));
    }
}

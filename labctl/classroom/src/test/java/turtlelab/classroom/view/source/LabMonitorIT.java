package turtlelab.classroom.view.source;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import com.google.common.util.concurrent.Uninterruptibles;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.event.LabEventSource;
import turtlelab.classroom.journal.EventJournal;
import turtlelab.classroom.slowmotion.RuleSwitch;
import turtlelab.classroom.state.LabViewState;
import turtlelab.common.base.Clock;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.common.fixture.ThoroughMode;
import turtlelab.common.labcontrol.SafetyRule;
import turtlelab.drivers.exec.FileTree;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.fault.action.KillFault;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.action.DownAction;
import turtlelab.labctl.lab.action.StartAction;
import turtlelab.labctl.lab.action.UpAction;
import turtlelab.labctl.render.ProgressReporter;

/** Runs on real etcd, which has no Raft inspector, so everything is observed from outside. */
class LabMonitorIT {
    private static final Duration LIMIT = TestTimeouts.ofSeconds(60);

    private final TestNetwork network = TestNetwork.allocate();
    private final List<LabEvent> seen = new CopyOnWriteArrayList<>();
    private final EventJournal journal =
            new EventJournal(InstantSource.system(), Clock.SYSTEM, Duration.ofMillis(50), it -> seen.add(it.event()));

    @TempDir
    Path folder;

    @Test
    @NeedsEtcd
    void aLabIsFollowedFromBeforeItIsCreatedUntilItIsDown() throws InterruptedException {
        var state = new LabFolder(folder.resolve(".lab"));
        var lab = LiveLab.on(TestLabs.threeTurtles(network).withNodes(1), state);
        Supplier<Optional<LiveLab>> raised = () -> state.recorded().map(_ -> lab);
        try (var _ = new LabMonitor(raised, journal, Clock.SYSTEM, List.of())) {
            eventually(
                    "the lab is reported missing",
                    this::events,
                    it -> it.contains(new LabEvent.Caption("No lab exists.")));
            try {
                new UpAction(lab, ProgressReporter.silent(), LIMIT).run();
                eventually(
                        "turtle1 is a member",
                        this::view,
                        it -> it.member("turtle1").isPresent());
                keysArePublishedAndABurstIsCounted(lab);
                aNodeThatWasKilledIsFoundAgain(lab);
                theKeysAreResetWhenTheRevisionGoesBack(lab);
            } finally {
                new DownAction(lab, ProgressReporter.silent(), TestTimeouts.ofSeconds(10)).run();
            }
            eventually("the view has no nodes", this::view, it -> it.nodes().isEmpty());
        }
    }

    @Test
    void noOtherSourcePublishesBeforeTheFirstPoll() throws InterruptedException {
        var other = new LabEvent.Unlisted(1);
        var spoken = new CountDownLatch(1);
        Supplier<Optional<LiveLab>> slowly = () -> {
            var _ = Uninterruptibles.awaitUninterruptibly(spoken, Duration.ofMillis(200));
            return Optional.empty();
        };
        LabEventSource source = listener -> {
            listener.accept(other);
            spoken.countDown();
        };
        try (var _ = new LabMonitor(slowly, journal, Clock.SYSTEM, List.of(source))) {
            eventually("the other source has published", this::events, it -> it.contains(other));
            assertThat(seen.getFirst()).isNotEqualTo(other);
        }
    }

    /** Repeated several times, because the watchers run on their own threads. */
    @RepeatedTest(10)
    void anExistingLabIsPublishedBeforeAnyEventAboutIt() throws InterruptedException {
        var lab = LiveLab.on(TestLabs.threeTurtles(network), new LabFolder(folder.resolve(".lab")));
        try (var _ = new LabMonitor(() -> Optional.of(lab), journal, Clock.SYSTEM, List.of())) {
            eventually("an event is published", this::events, it -> !it.isEmpty());
            assertThat(seen.getFirst()).isInstanceOf(LabEvent.Lab.class);
        }
    }

    @Test
    void theWarningOfAChallengeStaysWhileItsLabIsDeleted() {
        var lab = LiveLab.on(TestLabs.threeTurtles(network), new LabFolder(folder.resolve(".lab")));
        new RuleSwitch(lab).turnOff(SafetyRule.ELECTION_RESTRICTION);
        try (var watcher = new LabWatcher(lab, journal, new LabChanges())) {
            lab.folder().empty();
            watcher.follow(lab);
        }

        assertThat(seen)
                .filteredOn(LabEvent.Lab.class::isInstance)
                .extracting(it -> ((LabEvent.Lab) it).warning())
                .containsOnly(Optional.of(SafetyRule.ELECTION_RESTRICTION.warning()));
    }

    private void keysArePublishedAndABurstIsCounted(LiveLab lab) throws InterruptedException {
        put(lab, "long", "x".repeat(100));
        var cut = Optional.of("x".repeat(KeyWatcher.MAX_SHOWN_CHARS) + "…");
        eventually(
                "the long value is published in part",
                this::events,
                it -> it.contains(new LabEvent.Key(2, "long", cut, false)));

        int large = ThoroughMode.times(2, 20); // the watcher backs off for seconds after each
        for (int i = 0; i < 20; i++) {
            put(lab, "large", "x".repeat(i < large ? 1_200_000 : 1));
        }
        put(lab, "last", "v");
        eventually("the last key is published", this::events, it -> has(it, "last"));
        long listed = seen.stream().filter(LabEvent.Key.class::isInstance).count();
        long counted = seen.stream()
                .mapToLong(it -> it instanceof LabEvent.Unlisted(long n) ? n : 0)
                .sum();
        assertThat(listed + counted).isEqualTo(22);
    }

    private void aNodeThatWasKilledIsFoundAgain(LiveLab lab) throws InterruptedException {
        var nodes = lab.spec().nodes();
        new KillFault(lab, nodes.getFirst()).inject();
        eventually("turtle1 is shown as stopped", this::view, it -> it.condition("turtle1") == LabEvent.Health.STOPPED);

        new StartAction(lab, ProgressReporter.silent(), LIMIT).run(nodes);
        put(lab, "again", "v");
        eventually("the new key is published", this::events, it -> has(it, "again"));
        eventually("the view has a leader", this::view, it -> it.leader().isPresent());
    }

    private void theKeysAreResetWhenTheRevisionGoesBack(LiveLab lab) throws InterruptedException {
        var node = lab.spec().nodes().getFirst();
        assertThat(events()).doesNotContain(new LabEvent.KeysReset());
        new KillFault(lab, node).inject();
        eventually("turtle1 is shown as stopped", this::view, it -> it.condition("turtle1") == LabEvent.Health.STOPPED);

        FileTree.remove(folder.resolve(".lab/turtle1/data"));
        new StartAction(lab, ProgressReporter.silent(), LIMIT).run(List.of(node));
        eventually("the keys are reset", this::events, it -> it.contains(new LabEvent.KeysReset()));
        put(lab, "afterwards", "v");
        eventually("the new key is published", this::events, it -> has(it, "afterwards"));
    }

    private static boolean has(List<LabEvent> events, String key) {
        return events.stream()
                .anyMatch(it -> it instanceof LabEvent.Key told && told.key().equals(key));
    }

    private static void put(LiveLab lab, String key, String value) {
        var node = new NodeClient(lab.endpoints(), LIMIT);
        assertThat(node.put(key, value).toOptional()).isPresent();
    }

    /** The events so far. Polling the journal makes the test a reader, as an open page would be. */
    private List<LabEvent> events() throws InterruptedException {
        var _ = journal.poll(0);
        return seen;
    }

    private LabViewState view() throws InterruptedException {
        return journal.poll(0).view();
    }
}

package turtlelab.classroom.journal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.classroom.state.ViewFixtures.fold;
import static turtlelab.classroom.state.ViewFixtures.healthy;
import static turtlelab.classroom.state.ViewFixtures.log;
import static turtlelab.classroom.state.ViewFixtures.node;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.classroom.event.EventJson;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.event.LabEvent.Health;
import turtlelab.classroom.event.TimedEvent;
import turtlelab.common.base.Json;
import turtlelab.common.base.RecordingClock;

class EventJournalTest {
    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.ofEpochSecond(1000));
    private final RecordingClock time = new RecordingClock();
    private final EventJournal journal = journal(_ -> {});

    @TempDir
    Path lab;

    private EventJournal journal(Consumer<TimedEvent> sink) {
        var made = new EventJournal(this::now, time, Duration.ZERO, sink);
        made.publish(healthy(3));
        return made;
    }

    private Instant now() {
        return Objects.requireNonNull(now.get());
    }

    private void pass(Duration length) {
        now.set(now().plus(length));
    }

    private EventFeed.Frame next(EventFeed.Frame frame) throws InterruptedException {
        return journal.next(Optional.of(frame.id()));
    }

    private static List<LabEvent> events(EventFeed.Frame frame) {
        return Json.read(frame.json())
                .path("events")
                .valueStream()
                .map(it -> EventJson.read(it.toString()).orElseThrow().event())
                .toList();
    }

    private void flood(int characters) {
        var value = Optional.of("v".repeat(10_000));
        for (int i = 0; i < characters / 10_000; i++) {
            journal.publish(new LabEvent.Key(i, "k", value, false));
            journal.publish(log("t1", i, i + 1, 2));
        }
    }

    @Test
    void aReaderGetsASnapshotThenChangesThenHeartbeats() throws InterruptedException {
        var whole = journal.next(Optional.empty());
        journal.publish(node("t3", Health.STOPPED));
        var changes = next(whole);
        journal.publish(node("t3", Health.STOPPED));

        assertThat(whole.kind()).isEqualTo(EventFeed.Kind.WHOLE);
        assertThat(changes.json())
                .contains("{\"type\":\"node\",\"at\":1000000,\"name\":\"t3\"")
                .contains("\"condition\":\"stopped\"")
                .contains("t3 has stopped", "2 of 3 are active")
                .doesNotContain("\"lab\"");
        assertThat(next(changes).kind()).isEqualTo(EventFeed.Kind.BEAT);
    }

    @ParameterizedTest
    @CsvSource({"other-3", "'lfls-99999'", "lfls--1", "''"})
    void aForeignFrameIdGetsASnapshot(String id) throws InterruptedException {
        assertThat(journal.next(Optional.empty()).id()).startsWith("lfls-");
        assertThat(journal.next(Optional.of(id)).kind()).isEqualTo(EventFeed.Kind.WHOLE);
    }

    @Test
    void aLaptopThatHasSleptForAnHourGetsAllThatHoldsAndNothingThatIsOver() throws InterruptedException {
        var asleep = journal.next(Optional.empty());
        journal.publish(node("t3", Health.STOPPED));
        pass(Duration.ofHours(1));
        journal.publish(log("t1", 1, 1, 2));

        var frame = next(asleep);

        assertThat(frame.kind()).isEqualTo(EventFeed.Kind.WHOLE);
        assertThat(events(frame)).noneMatch(LabEvent.Moment.class::isInstance);
        assertThat(fold(events(frame)).events())
                .containsExactlyInAnyOrderElementsOf(journal.view().events());
    }

    @Test
    void afterAFloodTheSnapshotIsSmallAndKeepsSignificantEvents() throws InterruptedException {
        var before = journal.next(Optional.empty());
        journal.publish(log("t2", 1, 1, 2));
        journal.publish(node("t3", Health.PAUSED));
        flood(3 * EventWindow.MAX_FRAME_SIZE);

        var frame = next(before);

        assertThat(frame.kind()).isEqualTo(EventFeed.Kind.WHOLE);
        assertThat(frame.json()).hasSizeLessThan(2 * EventWindow.MAX_FRAME_SIZE).contains("t3 is paused");
        assertThat(fold(events(frame)).events())
                .containsExactlyInAnyOrderElementsOf(journal.view().events());
    }

    @Test
    void memoryHasABound() throws InterruptedException {
        journal.publish(node("t3", Health.PAUSED));
        flood(EventWindow.MAX_SIZE + EventWindow.MAX_FRAME_SIZE);

        assertThat(journal.next(Optional.empty()).json())
                .doesNotContain("t3 is paused")
                .contains("\"paused\"");
    }

    @Test
    void aWallClockThatIsSetBackDoesNotTurnTheTimeLine() throws InterruptedException {
        pass(Duration.ofSeconds(-100));
        journal.publish(node("t3", Health.PAUSED));

        assertThat(journal.poll(0).events()).extracting(TimedEvent::at).isSorted();
    }

    @Test
    void itKnowsWhetherAnybodyReads() throws InterruptedException {
        time.pause(Duration.ofSeconds(11));
        assertThat(journal.hasReaders()).isFalse();

        var _ = journal.next(Optional.empty());
        assertThat(journal.hasReaders()).isTrue();
    }

    @Test
    void theNextViewResumesFromATruncatedEventLog() throws Exception {
        var file = lab.resolve("kept/view.jsonl");
        var first = journal(new EventLogFile(file));
        first.publish(List.of(node("t3", Health.PAUSED), new LabEvent.Key(1, "secret", Optional.empty(), false)));
        Files.writeString(file, "\n{\"type\":\"no", StandardOpenOption.APPEND);
        pass(Duration.ofMinutes(1));

        var second = new EventJournal(this::now, time, Duration.ZERO, _ -> {});
        second.restore(new EventLogFile(file).read(now()));

        assertThat(second.next(Optional.empty()).json()).contains("t3 is paused");
        assertThat(second.view().condition("t1")).isEqualTo(Health.UNKNOWN);
        assertThat(file).content(UTF_8).doesNotContain("secret");
        assertThat(new EventLogFile(file).read(now().plus(EventWindow.RETENTION)))
                .isEmpty();
    }

    @Test
    void theEventLogDoesNotRecreateADeletedLabDirectory() {
        var _ = journal(new EventLogFile(lab.resolve(".lab/kept/view.jsonl")));

        assertThat(lab).isEmptyDirectory();
    }

    @Test
    void aHeldMessageOutlastsTheWindowAndADeliveredOneDoesNot() throws InterruptedException {
        journal.publish(new LabEvent.Clock(0, true, ""));
        journal.publish(List.of(
                vote(41, LabEvent.Delivery.HELD),
                vote(42, LabEvent.Delivery.HELD),
                vote(41, LabEvent.Delivery.PASSED)));
        pass(Duration.ofMinutes(30));
        journal.publish(new LabEvent.Caption("later"));

        assertThat(journal.next(Optional.empty()).json())
                .contains("\"number\":42")
                .doesNotContain("\"number\":41");
    }

    private static LabEvent vote(long number, LabEvent.Delivery fate) {
        return new LabEvent.Message(number, "t1", "t2", "vote", 3, 8, 0, 0, Optional.empty(), fate, Map.of());
    }

    @Test
    void theEventLogKeepsTheMovesOfTheStageAndNoLeasedKeys() throws Exception {
        var file = lab.resolve("kept/view.jsonl");
        var leases = new LabEvent.Leases(List.of(new LabEvent.Lease("a", 1, 1, List.of("secret"))), List.of());
        var early = vote(1, LabEvent.Delivery.PASSED);
        var move = vote(2, LabEvent.Delivery.PASSED);
        journal(new EventLogFile(file)).publish(List.of(leases, early, new LabEvent.Clock(0, true, ""), move));

        assertThat(new EventLogFile(file).read(now()))
                .map(TimedEvent::event)
                .contains(move)
                .doesNotContain(early, leases);
    }
}

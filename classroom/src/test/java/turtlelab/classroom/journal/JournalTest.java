package turtlelab.classroom.journal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.classroom.picture.Scene.fold;
import static turtlelab.classroom.picture.Scene.healthy;
import static turtlelab.classroom.picture.Scene.log;
import static turtlelab.classroom.picture.Scene.node;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.classroom.event.Event;
import turtlelab.classroom.event.Event.Condition;
import turtlelab.classroom.event.EventJson;
import turtlelab.classroom.event.Seen;
import turtlelab.join.base.HandClock;
import turtlelab.join.base.Json;

class JournalTest {
    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.ofEpochSecond(1000));
    private final HandClock time = new HandClock();
    private final Journal journal = journal(_ -> {});

    @TempDir Path lab;

    private Journal journal(Consumer<Seen> keeper) {
        var made = new Journal(this::now, time, Duration.ZERO, keeper);
        made.tell(healthy(3));
        return made;
    }

    private Instant now() {
        return Objects.requireNonNull(now.get());
    }

    private void pass(Duration length) {
        now.set(now().plus(length));
    }

    private Feed.Frame next(Feed.Frame frame) throws InterruptedException {
        return journal.next(Optional.of(frame.id()));
    }

    private static List<Event> events(Feed.Frame frame) {
        return Json.read(frame.json())
                .path("events")
                .valueStream()
                .map(it -> EventJson.read(it.toString()).orElseThrow().event())
                .toList();
    }

    private void flood(int characters) {
        var value = Optional.of("v".repeat(10_000));
        for (int i = 0; i < characters / 10_000; i++) {
            journal.tell(new Event.Key(i, "k", value, false));
            journal.tell(log("t1", i, i + 1, 2));
        }
    }

    @Test
    void aReaderGetsTheWholeThenChangesThenBeats() throws InterruptedException {
        var whole = journal.next(Optional.empty());
        journal.tell(node("t3", Condition.STOPPED));
        var changes = next(whole);
        journal.tell(node("t3", Condition.STOPPED));

        assertThat(whole.kind()).isEqualTo(Feed.Kind.WHOLE);
        assertThat(changes.json())
                .contains("{\"type\":\"node\",\"at\":1000000,\"name\":\"t3\"")
                .contains("\"condition\":\"stopped\"")
                .contains("t3 has stopped", "2 of 3 are active")
                .doesNotContain("\"lab\"");
        assertThat(next(changes).kind()).isEqualTo(Feed.Kind.BEAT);
    }

    @ParameterizedTest
    @CsvSource({"other-3", "'lfls-99999'", "lfls--1", "''"})
    void anIdentityThatIsNotOfThisJournalGetsTheWhole(String id) throws InterruptedException {
        assertThat(journal.next(Optional.empty()).id()).startsWith("lfls-");
        assertThat(journal.next(Optional.of(id)).kind()).isEqualTo(Feed.Kind.WHOLE);
    }

    @Test
    void aLaptopThatHasSleptForAnHourGetsAllThatHoldsAndNothingThatIsOver()
            throws InterruptedException {
        var asleep = journal.next(Optional.empty());
        journal.tell(node("t3", Condition.STOPPED));
        pass(Duration.ofHours(1));
        journal.tell(log("t1", 1, 1, 2));

        var frame = next(asleep);

        assertThat(frame.kind()).isEqualTo(Feed.Kind.WHOLE);
        assertThat(events(frame)).noneMatch(Event.Moment.class::isInstance);
        assertThat(fold(events(frame)).events())
                .containsExactlyInAnyOrderElementsOf(journal.picture().events());
    }

    @Test
    void afterAFloodTheWholeIsSmallAndStillHasTheStory() throws InterruptedException {
        var before = journal.next(Optional.empty());
        journal.tell(log("t2", 1, 1, 2));
        journal.tell(node("t3", Condition.PAUSED));
        flood(3 * Window.DETAIL);

        var frame = next(before);

        assertThat(frame.kind()).isEqualTo(Feed.Kind.WHOLE);
        assertThat(frame.json()).hasSizeLessThan(2 * Window.DETAIL).contains("t3 is paused");
        assertThat(fold(events(frame)).events())
                .containsExactlyInAnyOrderElementsOf(journal.picture().events());
    }

    @Test
    void memoryHasABound() throws InterruptedException {
        journal.tell(node("t3", Condition.PAUSED));
        flood(Window.MOST + Window.DETAIL);

        assertThat(journal.next(Optional.empty()).json())
                .doesNotContain("t3 is paused")
                .contains("\"paused\"");
    }

    @Test
    void aWallClockThatIsSetBackDoesNotTurnTheTimeLine() throws InterruptedException {
        pass(Duration.ofSeconds(-100));
        journal.tell(node("t3", Condition.PAUSED));

        assertThat(journal.news(0).events()).extracting(Seen::at).isSorted();
    }

    @Test
    void itKnowsWhetherAnybodyReads() throws InterruptedException {
        time.pause(Duration.ofSeconds(11));
        assertThat(journal.isRead()).isFalse();

        var _ = journal.next(Optional.empty());
        assertThat(journal.isRead()).isTrue();
    }

    @Test
    void theNextViewGoesOnFromTheDiaryThoughItsLastLineIsCut() throws Exception {
        var file = lab.resolve("kept/view.jsonl");
        var first = journal(new Diary(file));
        first.tell(
                List.of(
                        node("t3", Condition.PAUSED),
                        new Event.Key(1, "secret", Optional.empty(), false)));
        Files.writeString(file, "\n{\"type\":\"no", StandardOpenOption.APPEND);
        pass(Duration.ofMinutes(1));

        var second = new Journal(this::now, time, Duration.ZERO, _ -> {});
        second.recall(new Diary(file).read(now()));

        assertThat(second.next(Optional.empty()).json()).contains("t3 is paused");
        assertThat(second.picture().condition("t1")).isEqualTo(Condition.UNKNOWN);
        assertThat(file).content(UTF_8).doesNotContain("secret");
        assertThat(new Diary(file).read(now().plus(Window.SPAN))).isEmpty();
    }

    @Test
    void aDiaryDoesNotBringBackTheFolderOfALabThatIsDown() {
        var _ = journal(new Diary(lab.resolve(".lab/kept/view.jsonl")));

        assertThat(lab).isEmptyDirectory();
    }
}

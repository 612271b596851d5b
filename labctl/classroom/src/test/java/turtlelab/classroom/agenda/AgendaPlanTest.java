package turtlelab.classroom.agenda;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.classroom.incident.run.IncidentLauncher;
import turtlelab.classroom.lesson.LessonMarkdown;
import turtlelab.classroom.lesson.format.RawLesson;
import turtlelab.classroom.store.BuiltInLessons;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.ProgramLocator;
import turtlelab.labctl.lab.preflight.Diagnostic;

/** Tests of agendas: their file, the check before a class, and the handout. */
class AgendaPlanTest {

    private static final long GB = 1_000_000_000;

    @TempDir
    Path folder;

    private ProgramLocator programs;

    @BeforeEach
    void installFakePrograms() {
        programs = TestLabs.surroundings(folder).programLocator();
        TestLabs.writeProgram(folder.resolve("bin/turtled"), "3.5.30");
    }

    private AgendaPlan load(String items) throws IOException {
        Files.writeString(folder.resolve("a.yaml"), "title: <b>Day</b>\nitems: " + items);
        return AgendaPlan.load("a.yaml", folder, programs);
    }

    @ParameterizedTest
    @CsvSource({"half-day, 12:30", "full-day, 17:00"})
    void aBuiltInAgendaEndsOnTime(String name, LocalTime end) {
        var last = AgendaPlan.load(name, folder, programs).entries().getLast();

        assertThat(last.begin().plusMinutes(last.minutes())).isEqualTo(end);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
                    [{lesson: nothing}] | 'nothing', which is neither built in nor in its pack
                    [{lesson: quorum, break: 5}] | one of lesson, incident, talk and break
                    [{talk: Raft}] | 'minutes' is missing
                    [{lesson: quorum, engine: zk}] | 'zk' is not turtled, etcd or etcd@VERSION
                    [{lesson: ../x}] | is not a name
                    """)
    void aMistakeIsNamed(String items, String message) {
        assertThatThrownBy(() -> load(items)).isInstanceOf(LabException.class).hasMessageContaining(message);
    }

    @Test
    void theCommandOfAnIncidentHidesItsNameAndDrawsIt() throws IOException {
        var offer = load("[{incident: molasses}]").toRows(1).getFirst().offer();
        var all = BuiltInLessons.incidents(programs).sources();

        assertThat(offer.message()).doesNotContain("molasses");
        long number = Long.parseLong(offer.message().replaceAll("\\D", ""));
        assertThat(all.get(IncidentLauncher.draw(number, all.size())).name()).isEqualTo("molasses");
    }

    private List<String> findProblems(String items, int seats) throws IOException {
        return new AgendaCheck(load(items), programs)
                .examine(seats, OptionalLong.of(4 * GB)).stream()
                        .filter(Diagnostic::isProblem)
                        .map(Diagnostic::what)
                        .toList();
    }

    @Test
    void theCheckFailsWithoutMemoryOrAProgram() throws IOException {
        assertThat(findProblems("[{lesson: quorum}]", 5)).isEmpty();
        assertThat(findProblems("[{lesson: quorum}]", 20))
                .singleElement()
                .asString()
                .startsWith("memory: 20 seats");
        assertThat(findProblems("[{lesson: election, engine: etcd}]", 1))
                .containsExactly("9:00 lesson election cannot run");
        assertThat(findProblems("[{lesson: quorum, engine: etcd@3.5.1}]", 1))
                .containsExactly("9:00 lesson quorum cannot run");
    }

    @Test
    void onlyTheTrainersCopyHasAnswersAndTheIncident() throws IOException {
        var plan = load("[{lesson: backup}, {incident: molasses}]");

        assertThat(new HandoutWriter(plan, false).render())
                .contains("From how many members do you need a snapshot?", "&lt;b&gt;Day")
                .doesNotContain("☑", "Every member has all keys", "molasses", "<b>", "{turtle1}");
        assertThat(new HandoutWriter(plan, true).render())
                .contains("☑ one", "Every member has all keys", "Incident molasses");
    }

    @Test
    void aRandomIncidentOnEtcdIsNoneThatNeedsTurtled() throws IOException {
        var entry = load("[{incident: random, engine: etcd}]").entries().getFirst();

        assertThat(entry.exercises())
                .extracting(RawLesson::name)
                .contains("molasses")
                .doesNotContain("time-travel");
    }

    @Test
    void theHandoutAsksBeforeTheTaskAndEndsWithSummariesAndCommands() throws IOException {
        assertThat(new HandoutWriter(load("[{lesson: earlier-term}]"), false).render())
                .containsSubsequence(
                        "turtle1 (leader)<td>2 report",
                        "Step 3",
                        "crashes now",
                        "Predict:",
                        "Kill turtle1",
                        "Step 4",
                        "Summaries",
                        "Figure 8",
                        "Command sheet");
    }

    @Test
    void theNextLessonFollowsTheCourseAndThenTheElectivesByTrack() {
        var lessons = BuiltInLessons.of(programs);
        assertThat(lessons.after("quorum").map(RawLesson::name)).contains("election");
        assertThat(lessons.after("replace-member").map(RawLesson::name)).contains("keys");
        assertThat(lessons.after("restore-final").map(RawLesson::name)).contains("one-to-two");
        assertThat(lessons.after("volunteers").map(RawLesson::name)).contains("formation-final");
        assertThat(lessons.find("3").map(RawLesson::name)).contains("one-to-two");
    }

    @Test
    void theCheckWarnsOfTooFewCpus() {
        assertThat(AgendaCheck.examineCpus(6, 2).level()).isEqualTo(Diagnostic.Level.OK);
        assertThat(AgendaCheck.examineCpus(20, 2).what()).endsWith("20 seats will be slow");
    }

    @Test
    void aTalkTakesItsTimeAndStartsNothing() throws IOException {
        var plan = load("[{talk: Why consensus, minutes: 20}, {lesson: quorum}]");
        var rows = plan.toRows(1);

        assertThat(rows.getFirst().offer().message()).isEqualTo("We continue with a talk: Why consensus");
        assertThat(rows.getLast().time()).isEqualTo("9:20");
        assertThat(rows.getLast().title()).isEqualTo("How many may fail?");
        assertThat(new HandoutWriter(plan, false).render()).contains("talk: Why consensus");
    }

    @Test
    void noFigureShowsACrashedNodeAsTheLeader() throws IOException {
        assertThat(new HandoutWriter(load("[{lesson: election}, {lesson: lost-majority}]"), false).render())
                .contains("turtle1 (crashed)")
                .doesNotContain(">leader</text>", "(leader)");
    }

    @Test
    void theHalfDayHasAFinalTaskAndPrintsCommandsInAtMostHalfOfItsSteps() {
        var lessons = AgendaPlan.load("half-day", folder, programs).entries().stream()
                .flatMap(it -> it.lessons().stream())
                .filter(it -> !it.isIncident())
                .toList();
        var steps = lessons.stream().flatMap(it -> it.steps().stream()).toList();

        assertThat(lessons).anyMatch(it -> it.name().equals("raft-final"));
        assertThat(steps)
                .filteredOn(it -> !LessonMarkdown.commands(it.text()).isEmpty())
                .hasSizeLessThanOrEqualTo(steps.size() / 2);
    }
}

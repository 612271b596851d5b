package turtlelab.labctl.cli.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.lesson.LessonProgress;
import turtlelab.classroom.lesson.run.StepChecker;
import turtlelab.classroom.store.ProgressStore;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.CommandLog;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.ProgramLocator;
import turtlelab.labctl.render.ExitCodes;

class LessonCommandIT {
    private static final String RULES = """
            title: Small
            goal: You can.
            minutes: 5
            start: { engine: etcd, nodes: 3, relay: none }
            steps:
              - name: kill
                predict: { ask: Well, answers: [never, soon], right: soon, because: Just so. }
                check:
                  - { once: { ran: kill turtle3, running: 2 }, else: Kill it. }
                  - { now: { node: turtle3, is: stopped }, else: It runs. }
                hints: [First., Second.]
                solve: [labctl kill turtle3]
              - name: back
                check: [{ now: { running: 3 }, else: Start it. }]
                solve: [labctl start turtle3]
            why: That is why.
            """;

    @TempDir
    Path folder;

    private final TestNetwork network = TestNetwork.allocate();

    @AutoClose
    private final RecordingDriver driver = new RecordingDriver();

    @BeforeEach
    void write() throws IOException {
        TestLabs.writeFile(folder, network, 3);
        write("course/01-small", RULES);
    }

    private void write(String name, String rules) throws IOException {
        var lesson = Files.createDirectories(folder.resolve(name));
        Files.writeString(lesson.resolve("lesson.yaml"), rules);
        Files.writeString(lesson.resolve("text.md"), "# kill\nKill {turtle3}.\n# back\nBring it.\n");
    }

    private LabctlRun labctl(String line) {
        return LabctlRun.labctl(folder, driver, line.split(" ", -1));
    }

    private String done(String line) {
        var labctlRun = labctl(line);
        assertThat(labctlRun.exitCode()).as(labctlRun.out() + labctlRun.err()).isZero();
        return labctlRun.out();
    }

    private ProgressStore store() {
        return new ProgressStore(new LabFolder(folder.resolve(".lab")));
    }

    @Test
    void aParticipantIsLedFromStepToStepAndOnToTheNextLesson() throws IOException {
        write("course/02-other", RULES.replace("Small", "Other"));
        assertThat(done("lesson start course"))
                .contains("Goal: You can.", "Kill http://" + network.address(4) + ":2379.", "2) soon")
                .doesNotContain("Just so");
        done("lesson predict 1");
        var red = labctl("lesson check");
        assertThat(red.exitCode()).isEqualTo(ExitCodes.CHECK_FAILED);
        assertThat(red.out()).contains("small, step 1 of 2", "Kill it.").doesNotContain("It runs.");
        assertThat(labctl("lesson check --all").out()).contains("It runs.");
        assertThat(done("lesson hint")).contains("First.").doesNotContain("Second.");
        assertThat(store().progress().orElseThrow())
                .extracting(LessonProgress::attempts, LessonProgress::failedInARow, LessonProgress::hints)
                .containsExactly(2, 2, 1);

        done("kill turtle3");
        assertThat(done("lesson check")).contains("soon (you expected: never). Just so.");
        assertThat(done("lesson next")).contains("Bring it.").doesNotContain("Just so.");
        assertThat(done("lesson solve")).contains("$ labctl start turtle3", "That is why.");
        assertThat(done("lesson next")).startsWith("Other");
        assertThat(done("lesson list course")).containsPattern("small +5 +finished");
    }

    @Test
    void nextSaysWhatIsMissingAndGoesOnWhenAskedAgain() {
        done("lesson start course");
        assertThat(labctl("lesson next").exitCode()).isEqualTo(ExitCodes.CHECK_FAILED);
        assertThat(done("lesson next")).contains("step 2 of 2");
    }

    @Test
    void nextGivesTheAnswerUnlessACheckHasThoughAPageSawTheStepMetFirst() {
        done("lesson start course");
        done("kill turtle3");
        done("lesson show --json");
        assertThat(done("lesson next")).contains("Just so.", "Bring it.");
    }

    @Test
    void progressOutlivesDownAndResetBringsTheLabBack() {
        done("lesson start course");
        done("kill turtle3");
        done("down");
        assertThat(folder.resolve(".lab")).doesNotExist();
        assertThat(labctl("lesson check").out()).contains("is gone", "labctl lesson retry");
        done("lesson reset");
        assertThat(labctl("lesson check").out()).contains("Kill it.");
        done("lesson stop");
        assertThat(folder.resolve(".lab")).doesNotExist();
        assertThat(folder.resolve(".lab-commands")).doesNotExist();
    }

    @Test
    void aLabThatNoLessonHasMadeIsLeftAlone() {
        done("lesson start course");
        done("down");
        done("up");
        driver.acts.clear();
        assertThat(labctl("lesson reset").exitCode()).isEqualTo(ExitCodes.REFUSED);
        assertThat(labctl("lesson start course").err()).contains("--replace");
        assertThat(driver.acts).isEmpty();
        done("lesson start course --replace");
    }

    @Test
    void aLessonThatCannotRunHereChangesNothing() throws IOException {
        write("course/02-other", RULES + "needs: [turtled]\n");
        done("lesson start course");
        driver.acts.clear();

        assertThat(labctl("lesson start course other --engine etcd").err()).contains("--engine turtled");
        assertThat(labctl("lesson start quota --driver vagrant").err()).contains("needs 3 machines");
        assertThat(driver.acts).isEmpty();
        assertThat(store().progress().orElseThrow().lesson()).isEqualTo("small");
    }

    @Test
    void aCapturedValueCannotMoveAFileOutOfTheScratchFolder() throws IOException {
        write(
                "course/01-small",
                RULES.replace("labctl kill turtle3]", "'labctl check {scratch}/{x}', labctl kill turtle3]")
                        + "learn: { x: { ran: status, said: '<<{}>>' } }\n");
        done("lesson start course");
        labctl("status <<../up>>");

        assertThat(labctl("lesson solve --strict").err()).contains("outside the lesson's folder");
    }

    @Test
    void theCommandsOfAStepsTextCanBeRunByNumber() throws IOException {
        Files.writeString(
                folder.resolve("course/01-small/text.md"),
                "# kill\nGo.\n\n* `rm x`\n* `labctl kill turtle3`\n# back\nBring it.\n");
        done("lesson start course");

        assertThat(done("lesson run")).isEqualTo("1  labctl kill turtle3\n");
        assertThat(labctl("lesson run 2").exitCode()).isEqualTo(ExitCodes.USAGE);
        done("lesson run 1");
        assertThat(done("lesson check")).contains("Done.");
    }

    @Test
    void anInvalidLessonIsReportedBeforeAnythingIsCreated() throws IOException {
        write("course/01-small", RULES.replace("running: 2", "runing: 2"));
        var refused = labctl("lesson start course");
        assertThat(refused.exitCode()).isEqualTo(ExitCodes.USAGE);
        assertThat(refused.err())
                .contains("01-small/lesson.yaml:9:", "'running'")
                .hasLineCount(1);
        assertThat(folder.resolve(".lab-lessons")).doesNotExist();
        assertThat(labctl("lesson start quorom").err()).contains("did you mean 'quorum'?");
    }

    @Test
    void theTrainersNoticeIsShownAsTextUntilTheParticipantGoesOn() {
        store().setNotice("Lunch\033[2J" + ProgressStore.NOTICE_SEPARATOR + "Back at one");
        assertThat(done("lesson")).startsWith("Your trainer says: Lunch [2J\nYour trainer says: Back at one\n");
        done("lesson start course");
        assertThat(done("lesson")).doesNotContain("Lunch");
    }

    @Test
    void aStepThatNeedsAnEtcdIsReadWhereThereIsNone() throws Exception {
        done("lesson start course");
        var lab = new LabFolder(folder.resolve(".lab"));
        var lessonChecker = new StepChecker(lab, Optional::empty, new ProgramLocator(Optional.empty(), List.of()));
        var state = lessonChecker.check().orElseThrow();
        assertThat(state.isRecorded()).isTrue();
        assertThat(state.unmet()).isEmpty();
    }

    @Test
    void whatNewMakesCanBePackedAndListed() {
        done("lesson new 01-mine");
        assertThat(labctl("lesson new 01-mine").err()).contains("already exists");
        done("lesson pack mine.zip 01-mine");
        assertThat(done("lesson list mine.zip --json")).contains("\"mine\"");
    }

    @Test
    void commandsAreRecordedOnlyOnRequestAndWithoutPasswords() {
        var log = new CommandLog(new LabFolder(folder.resolve(".lab")), "test");
        done("down");
        assertThat(folder.resolve(".lab-commands")).doesNotExist();
        log.enable();
        int exit = labctl("status --user root:secret").exitCode();
        assertThat(log.entries())
                .singleElement()
                .extracting(CommandLog.Entry::words, CommandLog.Entry::exit)
                .containsExactly(List.of("status", "--user", "…"), exit);
    }

    @Test
    void aCommandIsNeverWrappedAndStandsAloneAsAnItem() {
        assertThat(new MarkdownWrapper(20).of("Type **this** now: `labctl kill turtle1`.\n\n* `a b`\n* c"))
                .containsExactly("Type this now:", "`labctl kill turtle1`.", "", "    a b", "  * c");
    }

    @Test
    void aLateParticipantBeginsAtAStepAndARetryReturnsToIt() {
        assertThat(labctl("lesson start course --step 3").err()).contains("has no step 3");
        assertThat(done("lesson start course --step 2")).contains("step 2 of 2");
        assertThat(labctl("lesson check").out()).contains("Start it.");
        done("start turtle3");
        done("lesson check");

        assertThat(done("lesson retry")).contains("step 2 of 2");

        assertThat(labctl("lesson check").out()).contains("Start it.");
        assertThat(done("lesson retry --step 1")).contains("step 1 of 2");
    }
}

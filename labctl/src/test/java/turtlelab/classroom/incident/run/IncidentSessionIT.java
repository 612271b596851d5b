package turtlelab.classroom.incident.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.incident.canary.ChangeLog;
import turtlelab.classroom.incident.canary.ServedChange;
import turtlelab.classroom.lesson.run.LabReplacementGuard;
import turtlelab.classroom.store.IncidentStore;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.common.text.AtomicFile;
import turtlelab.labctl.fault.FaultInjector;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.render.ProgressReporter;

/** Tests with nodes that respond but hold no keys, so no canary starts. */
class IncidentSessionIT {
    @TempDir
    Path folder;

    private final RecordingDriver driver = new RecordingDriver();

    @BeforeEach
    void createLab() throws IOException {
        TestLabs.writeFile(folder, TestNetwork.allocate(), 3);
        assertThat(labctl("up").exitCode()).isZero();
    }

    @AfterEach
    void end() {
        driver.close();
    }

    private LabctlRun labctl(String line) {
        return LabctlRun.labctl(folder, driver, line.split(" ", -1));
    }

    private IncidentStore store() {
        return new IncidentStore(new LabFolder(folder.resolve(".lab")));
    }

    /** As version 0.1.1 stored it, without its texts and files. */
    private void open() {
        var stored = """
                {"name":"amnesia","cast":{"node":"turtle3","other":"turtle1","url":""},\
                "blind":false,"began":%d,"remarks":[]}\
                """;
        store().prepare();
        store().commands().enable();
        AtomicFile.write(store().path().resolve("shift.json"), stored.formatted(FaultStore.now()));
    }

    @Test
    void aMistakeInAnIncidentsFileLeavesTheLabIntact() throws IOException {
        assertThat(labctl("incident new mine").exitCode()).isZero();
        assertThat(labctl("incident list mine").out()).contains("One turtle serves old data");
        assertThat(labctl("lesson start mine --replace").err()).contains("`labctl incident`");
        Files.writeString(folder.resolve("mine/text.md"), "# pager\nOnly this.");

        var refused = labctl("incident start mine --replace");

        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.err()).contains("mine/text.md:2", "'# cause'");
        assertThat(driver.running()).hasSize(3);
    }

    @Test
    void aLabThatMayHoldKeysIsLeftAlone() {
        var refused = labctl("incident start molasses");
        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(refused.err()).contains("keys of yours", "--replace");
        assertThat(driver.running()).hasSize(3);
    }

    @Test
    void aMisspeltNameLeavesTheLabIntact() {
        assertThat(labctl("incident start molases --replace").err()).contains("'molasses'");
        assertThat(driver.running()).hasSize(3);
    }

    @Test
    void stepsAndHintsAreCountedAcrossRunsOfLabctl() {
        open();
        labctl("status");
        labctl("stop turtle2");
        assertThat(labctl("incident hint").out()).contains("Hint 1 of 3", "turtle3");
        assertThat(labctl("incident").out()).contains("steps 1,", "Points so far: 95 of 100");
    }

    @Test
    void theReportExistsOnlyAfterTheEndAndIsDeletedWithTheLab() {
        open();
        assertThat(labctl("incident report").exitCode()).isEqualTo(2);
        var early = labctl("incident finish");
        assertThat(early.exitCode()).isEqualTo(7);
        assertThat(early.out()).startsWith("Service is not back");
        var givenUp = labctl("incident finish --give-up");
        assertThat(givenUp.exitCode()).isEqualTo(7);
        var report = givenUp.out();
        assertThat(report).contains("older copy", "Not finished", "Points: 0 of 100");
        assertThat(labctl("incident report").out()).isEqualTo(report);
        labctl("down");
        assertThat(folder.resolve(".lab")).doesNotExist();
    }

    @Test
    void anIncidentSurvivesDownAndGivingUpThenLeavesNothing() {
        open();
        assertThat(labctl("down").err()).contains("still open");
        assertThat(labctl("incident finish").exitCode()).isEqualTo(7);
        assertThat(labctl("incident finish --give-up").out()).contains("labctl down [step]");
        assertThat(folder.resolve(".lab")).doesNotExist();
        assertThat(folder.resolve(".lab-commands")).doesNotExist();
    }

    @Test
    void theSolutionIsNotRunInAnotherLab() {
        open();
        var solved = labctl("incident solve");
        assertThat(solved.out()).doesNotContain("replace");
        assertThat(solved.err()).contains("the incident's lab is gone");
    }

    @Test
    void downRemovesWhatABrokenStartHasLeft() {
        store().prepare();
        labctl("down");
        assertThat(folder.resolve(".lab")).doesNotExist();
    }

    @Test
    void aDamagedRecordNamesItsFix() throws IOException {
        open();
        Files.writeString(store().path().resolve("shift.json"), "{\"name\":");
        assertThat(labctl("incident").err()).contains("damaged", "--replace");
    }

    @Test
    void aHiddenFaultIsInNoListAndIsHealedOnlyByItsKindAndNode() throws InterruptedException {
        var lab = TestLabs.live(store().folder().recorded().orElseThrow(), driver, folder);
        new FaultInjector(lab, ProgressReporter.silent()).addHidden(FaultSpec.parse("kill turtle2"));
        for (var line : List.of("status", "status --json", "fault list", "fault list --json")) {
            assertThat(labctl(line).out()).doesNotContain("kill");
        }
        for (var guess : List.of("--all", "1", "kill turtle1", "pause turtle2")) {
            assertThat(labctl("fault heal " + guess).exitCode()).isZero();
            assertThat(driver.running()).hasSize(2);
        }
        assertThat(labctl("fault heal kill turtle2").out()).contains("healed: kill turtle2");
        assertThat(driver.running()).hasSize(3);
    }

    @Test
    void aRefusedStartChangesNothing() {
        for (var line : List.of("time-travel --engine etcd", "molasses --driver vagrant", "molasses --driver netns")) {
            assertThat(labctl("incident start --replace " + line).exitCode())
                    .as(line)
                    .isEqualTo(2);
            assertThat(driver.running()).hasSize(3);
            assertThat(store().isOpen()).isFalse();
        }
    }

    @Test
    void aChangeByAnotherClientIsAStepInTheTimeline() {
        open();
        long now = FaultStore.now();
        new ChangeLog(store().path()).append(new ServedChange(now, now, "turtle1", "compaction"));

        assertThat(labctl("incident finish --give-up").out())
                .contains("steps 1,", "compaction, served by turtle1 [step]");
    }

    @Test
    void theLabOfALessonNeedsNoConsent() throws InterruptedException {
        var lab = TestLabs.live(store().folder().recorded().orElseThrow(), driver, folder);
        assertThatThrownBy(new LabReplacementGuard(lab)::requireExpendable).hasMessageContaining("--replace");

        lab.folder().save("lesson", "verdict");

        assertThatCode(new LabReplacementGuard(lab)::requireExpendable).doesNotThrowAnyException();
    }
}

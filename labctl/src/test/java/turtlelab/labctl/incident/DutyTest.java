package turtlelab.labctl.incident;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.incident.Catalogue;
import turtlelab.classroom.incident.Shift;
import turtlelab.labctl.fault.Book;
import turtlelab.labctl.fault.Faults;
import turtlelab.labctl.fault.kind.Wish;
import turtlelab.labctl.incident.plot.Plot;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.render.Progress;
import turtlelab.labctl.stage.Called;
import turtlelab.labctl.stage.RecordingDriver;
import turtlelab.labctl.stage.TestLabs;

/**
 * Tests with nodes that respond but hold no keys, so no canary starts.
 */
class DutyTest {
    @TempDir Path folder;
    private final RecordingDriver driver = new RecordingDriver();

    @BeforeEach
    void raise() throws IOException {
        TestLabs.writeFile(folder, 91, 3);
        assertThat(labctl("up").exitCode()).isZero();
    }

    @AfterEach
    void end() {
        driver.close();
    }

    private Called labctl(String line) {
        return Called.labctl(folder, driver, line.split(" ", -1));
    }

    private Dossier dossier() {
        return new Dossier(new LabFolder(folder.resolve(".lab")));
    }

    private void open() {
        var cast = Map.of("node", "turtle3", "other", "turtle1", "url", "");
        dossier().prepare();
        dossier().commands().switchOn();
        dossier().save(new Shift("amnesia", cast, false, Book.now(), List.of()));
    }

    @Test
    void everyIncidentHasItsOwnPlot() {
        assertThat(Catalogue.all().stream().map(it -> Plot.of(it.name()).getClass()).distinct())
                .hasSameSizeAs(Catalogue.all());
    }

    @Test
    void aLabThatMayHoldKeysIsLeftAlone() {
        var refused = labctl("incident start molasses");
        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(refused.err()).contains("keys of yours", "--replace");
        assertThat(driver.running()).hasSize(3);
    }

    @Test
    void aMisspeltNameCostsNoLab() {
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
    void theReportWaitsForTheEndAndGoesWithTheLab() {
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
    void downIsNoWayOutAndGivingUpThenLeavesNothing() {
        open();
        assertThat(labctl("down").err()).contains("still open");
        assertThat(labctl("incident finish").exitCode()).isEqualTo(7);
        assertThat(labctl("incident finish --give-up").out()).contains("labctl down [step]");
        assertThat(folder.resolve(".lab")).doesNotExist();
        assertThat(folder.resolve(".lab-commands")).doesNotExist();
    }

    @Test
    void theSolutionIsNotPlayedInAnotherLab() {
        open();
        var solved = labctl("incident solve");
        assertThat(solved.out()).doesNotContain("replace");
        assertThat(solved.err()).contains("the incident's lab is gone");
    }

    @Test
    void downRemovesWhatABrokenStartHasLeft() {
        dossier().prepare();
        labctl("down");
        assertThat(folder.resolve(".lab")).doesNotExist();
    }

    @Test
    void aDamagedRecordNamesItsCure() throws IOException {
        open();
        Files.writeString(dossier().path().resolve("shift.json"), "{\"name\":");
        assertThat(labctl("incident").err()).contains("damaged", "--replace");
    }

    @Test
    void aHiddenFaultIsInNoListAndIsHealedOnlyByItsKindAndNode() throws InterruptedException {
        var lab = TestLabs.live(dossier().folder().raised().orElseThrow(), driver, folder);
        new Faults(lab, Progress.silent()).hide(Wish.parse("kill turtle2"));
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
}

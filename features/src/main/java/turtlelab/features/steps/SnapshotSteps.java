package turtlelab.features.steps;

import static turtlelab.features.steps.StepParameters.theLab;
import static turtlelab.features.steps.StepParameters.theOperator;

import io.cucumber.java.After;
import io.cucumber.java.en.When;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import turtlelab.drivers.exec.FileTree;
import turtlelab.features.abilities.UseATerminal;
import turtlelab.features.base.Skip;
import turtlelab.features.lab.RunSettings;
import turtlelab.features.tasks.LabOperation;

/** Steps for backup and restore; one instance per scenario. */
@StepDoc("Snapshots")
public final class SnapshotSteps {
    private Optional<Path> folder = Optional.empty();

    @StepDoc(order = 1, value = "Saves it to a temporary file.")
    @When("a snapshot is saved")
    public void isSaved() throws IOException {
        if (folder.isEmpty()) {
            folder = Optional.of(Files.createTempDirectory("labctl-snapshot-"));
        }
        UseATerminal.as(theOperator())
                .runAt(
                        theLab().operator().healthyNode(),
                        "snapshot",
                        "save",
                        snapshot().toString());
    }

    @StepDoc(order = 2, value = "Replaces the cluster by a new one with the snapshot's data, on the same addresses.")
    @When("the lab is restored from the snapshot")
    public void isRestored() {
        restore(snapshot());
    }

    @StepDoc(order = 3, value = "The same from your file, relative to the working directory.")
    @When("the lab is restored from {string}")
    public void isRestoredFrom(String file) {
        restore(RunSettings.current().session().folder().resolve(file));
    }

    @After
    public void deleteSnapshot() {
        folder.ifPresent(FileTree::remove);
    }

    private Path snapshot() {
        return folder.orElseThrow(() -> new IllegalStateException("no snapshot has been saved"))
                .resolve("snapshot.db");
    }

    private static void restore(Path file) {
        theLab().changeForGood("restoring a snapshot");
        var driver = theLab().live().driver();
        Skip.unless(!driver.hasInstalledDaemon(), "restoring a snapshot needs the driver local or netns");
        theOperator().attemptsTo(LabOperation.task("{0} restores the snapshot", lab -> lab.restoreFrom(file)));
    }
}

package turtlelab.features.runner;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.drivers.exec.FileTree;
import turtlelab.labctl.aot.LabctlAotTraining;
import turtlelab.labctl.cli.Labctl;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.RelayMode;
import turtlelab.labctl.scenario.TestPlan;

/** The training run for the AOT cache: labctl's own, and a scenario that needs no lab. */
public final class RunnerAotTraining {
    private static final String FEATURE = """
            Feature: Training
              Scenario: No lab
                When 0 seconds pass
                And I wait 0 ms
            """;

    private RunnerAotTraining() {}

    /** Exits the JVM, with status 0 if the scenario passed. */
    public static void main(String[] args) throws IOException, InterruptedException {
        var folder = Files.createTempDirectory("labctl-rehearsal");
        int exit;
        try {
            LabctlAotTraining.train(folder);
            var file = Files.writeString(folder.resolve("training.feature"), FEATURE);
            var selection = new TestPlan.Selection(List.of(file.toUri().toString()), "", "", List.of(), List.of());
            var lab = LiveLab.on(LabFile.defaults(), new LabFolder(folder.resolve(LabFolder.NAME)));
            var output = new TestPlan.Output(folder.resolve("report"), true, false, false);
            var plan = new TestPlan(
                    selection,
                    lab.spec(),
                    Optional.of(lab),
                    RelayMode.ALL,
                    1,
                    new TestPlan.Strictness(false, false),
                    new TestPlan.Seeds(0, 1),
                    output,
                    Optional.empty());
            exit = new CucumberFeatureRunner().run(plan, Labctl.session(Map.of(), folder));
        } finally {
            FileTree.remove(folder);
        }
        System.exit(exit); // threads of libraries may still be running
    }
}

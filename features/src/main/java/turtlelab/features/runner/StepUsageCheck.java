package turtlelab.features.runner;

import io.cucumber.plugin.event.DocStringArgument;
import io.cucumber.plugin.event.PickleStepTestStep;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import turtlelab.drivers.exec.LabException;
import turtlelab.features.steps.StepDoc;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fault.schedule.ScriptCatalog;
import turtlelab.labctl.fault.schedule.ScriptParser;

/** The mistakes in the use of a library step that show without running it. */
final class StepUsageCheck {
    private final Path folder;
    private final Consumer<Path> onScriptFile;
    private boolean hasLab;
    private boolean mayHaveWrittenFiles;

    /** Takes the working directory, and a receiver of the files of fault scripts. */
    StepUsageCheck(Path folder, Consumer<Path> onScriptFile) {
        this.folder = folder;
        this.onScriptFile = onScriptFile;
    }

    /** Notes a step that is not defined, and may be meant to provide the lab. */
    void assumeLab() {
        hasLab = true;
    }

    /** Takes the steps of one scenario in order. */
    Optional<String> problem(PickleStepTestStep step) {
        var pattern = step.getPattern();
        mayHaveWrittenFiles |=
                StepCatalog.has(step, StepDoc.Trait.RUNS_COMMAND) || !StepCatalog.isOurs(step.getCodeLocation());
        if (!StepCatalog.isOurs(step.getCodeLocation())) {
            return Optional.empty();
        }
        boolean lacksLab = !hasLab && !StepCatalog.has(step, StepDoc.Trait.PROVIDES_LAB);
        if (!StepCatalog.has(step, StepDoc.Trait.NEEDS_NO_LAB)) {
            hasLab = true; // one report is enough
            if (lacksLab) {
                return Optional.of("this scenario has no lab: begin it with `Given a healthy lab`");
            }
        }
        if (pattern.endsWith(":") != (step.getStep().getArgument() != null)) {
            return Optional.of(
                    pattern.endsWith(":")
                            ? "this step needs a doc string or table below it"
                            : "this step takes no doc string or table");
        }
        try {
            checkFaults(step);
            return Optional.empty();
        } catch (LabException | InvalidPathException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private void checkFaults(PickleStepTestStep step) {
        if (StepCatalog.has(step, StepDoc.Trait.TAKES_FAULT)) {
            var _ = FaultSpec.parse(firstString(step));
        } else if (StepCatalog.has(step, StepDoc.Trait.TAKES_SCRIPT_NAME)) {
            onScriptFile.accept(folder.resolve(firstString(step)).normalize());
            if (!mayHaveWrittenFiles) {
                var _ = new ScriptCatalog(folder).script(firstString(step));
            }
        } else if (StepCatalog.has(step, StepDoc.Trait.TAKES_SCRIPT_TEXT)
                && step.getStep().getArgument() instanceof DocStringArgument text) {
            var _ = ScriptParser.parse("the script", text.getContent());
        }
    }

    private static String firstString(PickleStepTestStep step) {
        var quoted = step.getDefinitionArgument().getFirst().getValue();
        return quoted.substring(1, quoted.length() - 1);
    }
}

package turtlelab.features.runner;

import io.cucumber.plugin.event.DocStringArgument;
import io.cucumber.plugin.event.PickleStepTestStep;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fault.schedule.ScriptCatalog;
import turtlelab.labctl.fault.schedule.ScriptParser;

/** The mistakes in the use of a library step that show without running it. */
final class StepUsageCheck {
    private static final Pattern PROVIDES_LAB = Pattern.compile("a healthy .*|a (lab|cluster) that .*");
    private static final Pattern NEEDS_NO_LAB = Pattern.compile("\\{duration} pass.*|I wait .*");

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
        mayHaveWrittenFiles |= pattern.startsWith("I run") || !StepCatalog.isOurs(step.getCodeLocation());
        if (!StepCatalog.isOurs(step.getCodeLocation())) {
            return Optional.empty();
        }
        boolean lacksLab = !hasLab && !PROVIDES_LAB.matcher(pattern).matches();
        if (!NEEDS_NO_LAB.matcher(pattern).matches()) {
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
        var pattern = step.getPattern();
        if (pattern.startsWith("the fault {string}")) {
            var _ = FaultSpec.parse(firstString(step));
        } else if (pattern.startsWith("the fault script")) {
            onScriptFile.accept(folder.resolve(firstString(step)).normalize());
            if (!mayHaveWrittenFiles) {
                var _ = new ScriptCatalog(folder).script(firstString(step));
            }
        } else if (pattern.startsWith("this fault script")
                && step.getStep().getArgument() instanceof DocStringArgument text) {
            var _ = ScriptParser.parse("the script", text.getContent());
        }
    }

    private static String firstString(PickleStepTestStep step) {
        var quoted = step.getDefinitionArgument().getFirst().getValue();
        return quoted.substring(1, quoted.length() - 1);
    }
}

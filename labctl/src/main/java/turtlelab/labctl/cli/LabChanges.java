package turtlelab.labctl.cli;

import picocli.CommandLine.ParseResult;
import turtlelab.classroom.command.CommandTrait;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.TargetNotice;

/** The notice with which a command that creates or changes a lab names its folder, if that is not the current one. */
final class LabChanges {
    private LabChanges() {}

    /** Prints the notice, if this command line needs one. */
    static void announce(ParseResult command, LabOptions options) {
        boolean isNamed = command.hasMatchedOption("--lab") || command.hasMatchedOption("--endpoints");
        if (isNamed || command.isUsageHelpRequested()) {
            return;
        }
        var parsed = PicocliSyntax.toCommand(command);
        boolean changes = parsed.effect().altersLab() || parsed.has(CommandTrait.DRIVES_LAB);
        if (parsed.has(CommandTrait.CREATES_LAB)
                || (changes && options.finder().location().hasLab())) {
            new TargetNotice(options.session()).announceFolder(options.folder());
        }
    }
}

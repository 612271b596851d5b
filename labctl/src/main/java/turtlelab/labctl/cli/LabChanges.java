package turtlelab.labctl.cli;

import java.util.regex.Pattern;
import picocli.CommandLine.ParseResult;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.TargetNotice;

/** The commands that create or change a lab. They name its folder first if that is not the current one. */
final class LabChanges {

    private static final Pattern CREATING =
            Pattern.compile("up|dns-cluster create|certs create|(lesson|incident) start");
    private static final Pattern CHANGING =
            Pattern.compile("start|stop|restart|down|add|remove|replace|kill|pause|resume"
                    + "|fault (add|heal|script)|certs (renew|revoke|invalidate)|kube (up|down)|dns-cluster destroy"
                    + "|auto (pause|resume|revoke|volunteer)|lesson (next|reset|retry|run|solve|stop|undo)"
                    + "|incident (solve|finish)");

    private LabChanges() {}

    /** Prints the notice, if this command line needs one. */
    static void announce(ParseResult command, LabOptions options) {
        boolean isNamed = command.hasMatchedOption("--lab") || command.hasMatchedOption("--endpoints");
        if (isNamed || command.isUsageHelpRequested()) {
            return;
        }
        boolean creates = CREATING.matcher(nameOf(command)).matches();
        if (creates || (changes(command) && options.finder().location().hasLab())) {
            new TargetNotice(options.session()).announceFolder(options.folder());
        }
    }

    private static boolean changes(ParseResult command) {
        return switch (nameOf(command)) {
            case "time", "auto size" -> command.hasMatchedPositional(0);
            case "check" -> !command.hasMatchedPositional(0); // the operand is a recorded history
            case "config" -> command.hasMatchedOption("--reset");
            case "test" -> command.hasMatchedOption("--running");
            default -> CHANGING.matcher(nameOf(command)).matches();
        };
    }

    private static String nameOf(ParseResult command) {
        return command.commandSpec().qualifiedName().replaceFirst("^labctl ", "");
    }
}

package turtlelab.labctl.cli.auto;

import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl auto pause}. */
@Command(
        name = "pause",
        header = "Pause membership changes until `labctl auto resume`.",
        footer = {"%nExample:", "  labctl auto pause moving the rack"})
final class AutoPauseCommand implements Callable<Integer> {
    @Mixin
    private final SessionMixin run = new SessionMixin();

    @Mixin
    private final LabOptions lab = new LabOptions();

    @Mixin
    private final AutoOptions options = new AutoOptions();

    @Parameters(
            arity = "0..*",
            paramLabel = "REASON",
            description = "The reason, shown in the status (default: by hand).")
    private List<String> words = List.of();

    @Override
    public Integer call() throws InterruptedException {
        var reason = words.isEmpty() ? "by hand" : String.join(" ", words);
        options.cluster(lab, true).pause(reason);
        run.printErr("paused: " + reason);
        return ExitCodes.OK;
    }
}

package turtlelab.labctl.cli.auto;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl auto resume}. */
@Command(
        name = "resume",
        header = "Resume automatic membership changes.",
        footer = {"%nExample:", "  labctl auto resume"})
final class AutoResumeCommand implements Callable<Integer> {
    @Mixin
    private final SessionMixin run = new SessionMixin();

    @Mixin
    private final LabOptions lab = new LabOptions();

    @Mixin
    private final AutoOptions options = new AutoOptions();

    @Override
    public Integer call() throws InterruptedException {
        options.cluster(lab, true).resume();
        run.printErr("resumed");
        return ExitCodes.OK;
    }
}

package turtlelab.labctl.cli.auto;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl auto volunteer}. */
@Command(
        name = "volunteer",
        header = "Make a host eligible again, after a revoke or before its penalty expires.",
        footer = {"%nExample:", "  labctl auto volunteer h2"})
final class AutoVolunteerCommand implements Callable<Integer> {
    @Mixin
    private final SessionMixin run = new SessionMixin();

    @Mixin
    private final LabOptions lab = new LabOptions();

    @Mixin
    private final AutoOptions options = new AutoOptions();

    @Mixin
    private final AutoHostArgument host = new AutoHostArgument();

    @Override
    public Integer call() throws InterruptedException {
        var cluster = options.cluster(lab, true);
        cluster.volunteer(host.validated(cluster));
        run.printErr(host.validated(cluster) + " may be a member");
        return ExitCodes.OK;
    }
}

package turtlelab.labctl.cli.auto;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl auto revoke}. */
@Command(
        name = "revoke",
        header = "Bar a host from membership: it leaves, stays a client, and is not nominated.",
        description = "A leader transfers leadership first. A member stays while the quorum needs it.",
        footer = {"%nExample:", "  labctl auto revoke h2"})
final class AutoRevokeCommand implements Callable<Integer> {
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
        var name = host.validated(cluster);
        cluster.revoke(name);
        run.printErr("%s is barred from membership; `labctl auto volunteer %s` undoes that".formatted(name, name));
        return ExitCodes.OK;
    }
}

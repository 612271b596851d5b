package turtlelab.labctl.cli.auto;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.common.base.Json;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl auto history}. */
@Command(
        name = "history",
        header = "Show the leader's decisions in order, with their reasons.",
        description = "The history is stored in the cluster and keeps the last 200 decisions.",
        footer = {"%nExample:", "  labctl auto history -n 5"})
final class AutoHistoryCommand implements Callable<Integer> {
    @Mixin
    private final SessionMixin run = new SessionMixin();

    @Mixin
    private final LabOptions lab = new LabOptions();

    @Mixin
    private final AutoOptions options = new AutoOptions();

    @Option(
            names = "-n",
            paramLabel = "N",
            defaultValue = "20",
            description = "Only the newest N (default: ${DEFAULT-VALUE}).")
    private int limit = 20;

    @Override
    public Integer call() throws InterruptedException {
        var entries = options.cluster(lab).history(Math.max(1, limit));
        if (options.json()) {
            run.print(Json.write(entries));
            return ExitCodes.OK;
        }
        DecisionTable.of(entries, run.session().terminal().width()).forEach(run::print);
        return ExitCodes.OK;
    }
}

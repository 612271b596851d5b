package turtlelab.labctl.cli.compare;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.compare.MemberAddComparison;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl compare add}. */
@Command(
        name = "add",
        header = "Grow from one node to two: as a voter, and as a learner first.",
        description = "A voter counts toward the quorum as soon as it is added: writes stop until its daemon runs."
                + " A learner counts only after it has caught up.",
        footer = {
            "%nExamples:",
            "  labctl compare add",
            "  labctl compare add --engine etcd --start-delay 5s",
            "  labctl compare add --json"
        })
final class CompareAddCommand implements Callable<Integer> {

    @Mixin
    private final CompareOptions options = new CompareOptions();

    @Option(
            names = "--start-delay",
            paramLabel = "DURATION",
            defaultValue = "2s",
            description = "Delay between adding the member and starting it (default: ${DEFAULT-VALUE}).")
    private String startDelay = "";

    @Override
    public Integer call() throws InterruptedException {
        var delay = OptionValues.duration("--start-delay", startDelay);
        options.print((engine, heap, progress) -> new MemberAddComparison(engine, heap, delay, progress).run());
        return ExitCodes.OK;
    }
}

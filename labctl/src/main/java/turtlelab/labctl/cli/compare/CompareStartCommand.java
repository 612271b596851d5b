package turtlelab.labctl.cli.compare;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.compare.StartupComparison;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl compare start}. */
@Command(
        name = "start",
        header = "Bootstrap a cluster: all nodes at once, and one after the other.",
        description = "Reports the time to the first leader,"
                + " from the first start and from the start that completed a quorum. No write succeeds until then.",
        footer = {
            "%nExamples:",
            "  labctl compare start",
            "  labctl compare start --stagger 3s --nodes 5 --engine etcd",
            "  labctl compare start --json"
        })
final class CompareStartCommand implements Callable<Integer> {

    @Mixin
    private final CompareOptions options = new CompareOptions();

    @Option(
            names = "--stagger",
            paramLabel = "DURATION",
            defaultValue = "2s",
            description = "Delay between node starts (default: ${DEFAULT-VALUE}).")
    private String stagger = "";

    @Option(
            names = "--nodes",
            paramLabel = "N",
            defaultValue = "3",
            description = "3, 5 or 7 nodes (default: ${DEFAULT-VALUE}).")
    private int nodes = 3;

    @Override
    public Integer call() throws InterruptedException {
        var pause = OptionValues.duration("--stagger", stagger);
        if (nodes != 3 && nodes != 5 && nodes != 7) {
            throw OptionValues.invalid("--nodes %d: use 3, 5 or 7".formatted(nodes));
        }
        options.print((engine, heap, progress) -> new StartupComparison(engine, heap, nodes, pause, progress).run());
        return ExitCodes.OK;
    }
}

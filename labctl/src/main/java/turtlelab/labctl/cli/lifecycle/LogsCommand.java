package turtlelab.labctl.cli.lifecycle;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.common.base.InParallel;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.NodeArguments;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.NodeLog;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl logs}. */
@CommandLine.Command(
        name = "logs",
        header = "Show the logs of nodes: their stdout and stderr.",
        description = "With several nodes each line begins with its node's name.",
        footer = {"%nExamples:", "  labctl logs turtle1 --tail 50", "  labctl logs -f"})
public final class LogsCommand implements Callable<Integer> {

    @Mixin
    private final LabOptions options = new LabOptions();

    @Option(
            names = {"-f", "--follow"},
            description = "Keep printing new lines until Ctrl-C.")
    private boolean follow;

    @Option(
            names = "--tail",
            paramLabel = "N",
            defaultValue = "100",
            description = "Begin with the last N lines (default: ${DEFAULT-VALUE}).")
    private int lines;

    @Parameters(arity = "0..*", paramLabel = "NODE", description = NodeArguments.HELP_OR_ALL)
    private List<String> names = List.of();

    @Override
    public Integer call() throws InterruptedException {
        var lab = options.existing();
        var nodes = new NodeArguments(lab, options.session()).selectOrAll(names);
        if (follow) {
            InParallel.forEach(nodes, node -> follow(lab, node, printer(nodes, node)));
        } else {
            for (var node : nodes) {
                new NodeLog(lab, node).streamLast(lines, printer(nodes, node));
            }
        }
        return ExitCodes.OK;
    }

    private void follow(LiveLab lab, NodeSpec node, Consumer<String> printer) {
        var driver = lab.driver();
        try {
            driver.shell(node).follow(driver.log(node, lines, true), printer);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private Consumer<String> printer(List<NodeSpec> nodes, NodeSpec node) {
        PrintStream out = options.session().streams().out();
        var prefix = nodes.size() == 1 ? "" : node.name() + " | ";
        return line -> {
            var whole = prefix + line + System.lineSeparator();
            out.writeBytes(whole.getBytes(out.charset())); // bypasses labctl's name rewriting
            if (out.checkError()) {
                throw new UncheckedIOException(new IOException("stdout is closed"));
            }
        };
    }
}

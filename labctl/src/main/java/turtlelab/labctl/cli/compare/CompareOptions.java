package turtlelab.labctl.cli.compare;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import turtlelab.labctl.compare.ComparisonReport;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.temporary.TemporaryLab;
import turtlelab.labctl.provider.CliSession;
import turtlelab.labctl.render.ProgressReporter;

/** The options shared by all comparisons. */
@Command
final class CompareOptions {

    private static final int MAX_COLUMNS = 120;

    @Option(
            names = "--engine",
            paramLabel = "NAME",
            defaultValue = "turtled",
            description = "What the nodes run: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private Engine engine = Engine.TURTLED;

    @Option(
            names = "--heap",
            paramLabel = "SIZE",
            defaultValue = "256m",
            description = "Java heap of each turtled (default: ${DEFAULT-VALUE}).")
    private String heap = "";

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec spec;

    /** A task that runs a comparison and reports its progress. */
    interface Task {
        ComparisonReport run(Engine engine, String heap, ProgressReporter progress) throws InterruptedException;
    }

    /** Runs the comparison and prints it. */
    void print(Task task) throws InterruptedException {
        if (spec == null) {
            throw new IllegalStateException("used outside of a command line");
        }
        var session = ((CliSession.Source) spec.root().userObject()).session();
        session.requireFullSpeed();
        ComparisonReport comparison;
        try (var progress = session.terminal().progress(session.streams());
                var _ = TemporaryLab.closedAtCtrlC(progress)) {
            comparison = task.run(engine, heap, progress);
        }
        var out = session.streams().out();
        if (json) {
            out.println(comparison.json());
        } else {
            comparison.lines(Math.min(session.terminal().width(), MAX_COLUMNS)).forEach(out::println);
        }
    }
}

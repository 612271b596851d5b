package turtlelab.labctl.lab.status;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import turtlelab.common.text.LogPhrases;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.NodePath;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LiveLab;

/** A reader of the errors of a node's last run, in its output and in the file to which an etcd was told to log. */
public record NodeLogProbe(LiveLab lab, NodeSpec node) {
    /** Enough for the end of most runs. */
    static final int LINES = 300;

    private static final int MAX_LINES_OF_RUN = 30_000;
    private static final int MAX_LINES_OF_CRASH = 3_000_000;
    private static final int GROWTH = 100;
    private static final Set<String> STREAMS = Set.of("default", "stderr", "stdout");

    /**
     * What a node has logged since its last start.
     *
     * @param error the one that says most about a node that runs
     * @param hasStop whether it has logged that it was asked to stop
     * @param lacksHeap whether a turtled has raised the NOSPACE alarm for its memory, and not for its file
     */
    public record LastRun(Optional<LoggedError> error, boolean hasStop, boolean lacksHeap) {
        public static final LastRun UNREAD = new LastRun(Optional.empty(), false, false);
    }

    /** The error that ended a stopped node; empty if a signal did. */
    public Optional<ExitError> readExitError() {
        return scan(this::tailOfOutput, LastRunScanner::hasEvent, MAX_LINES_OF_CRASH)
                .findExitError()
                .or(() -> findFile()
                        .flatMap(file -> scan(tailOf(file), LastRunScanner::hasEvent, MAX_LINES_OF_CRASH)
                                .findExitError()));
    }

    public LastRun readLastRun() {
        var tail = findFile().map(NodeLogProbe::tailOf).orElse(this::tailOfOutput);
        var run = scan(tail, LastRunScanner::hasStart, MAX_LINES_OF_RUN);
        return new LastRun(run.findMostTellingError(), run.hasStop(), run.hasWarning(LogPhrases.LARGER_HEAP));
    }

    /** The file to which the node logs instead of its output. turtled ignores that setting. */
    public Optional<NodePath> findFile() {
        if (lab.spec().engine() != Engine.ETCD) {
            return Optional.empty();
        }
        var settings = lab.settings(node);
        var outputs = List.of(
                settings.findEffective("ETCD_LOG_OUTPUTS").orElse("default").split(",", -1));
        if (outputs.stream().anyMatch(STREAMS::contains)) {
            return Optional.empty();
        }
        return outputs.stream()
                .filter(it -> !it.isBlank() && !it.equals("systemd/journal"))
                .findFirst()
                .map(settings::resolve);
    }

    private ShellCommand tailOfOutput(int lines) {
        return lab.driver().log(node, lines, false);
    }

    private static IntFunction<ShellCommand> tailOf(NodePath file) {
        return lines -> ShellCommand.of("tail", "-n", String.valueOf(lines), file.toString());
    }

    /** Reads ever longer ends of a log, until one is enough. */
    private LastRunScanner scan(IntFunction<ShellCommand> tail, Predicate<LastRunScanner> isEnough, int maxLines) {
        var shell = lab.driver().shell(node);
        var scanner = new LastRunScanner(lab.hasLocalFiles(node));
        shell.run(tail.apply(LINES)).out().lines().forEach(scanner);
        for (int lines = LINES; scanner.lineCount() >= lines && lines < maxLines && !isEnough.test(scanner); ) {
            lines *= GROWTH;
            scanner = new LastRunScanner(lab.hasLocalFiles(node));
            try {
                var _ = shell.stream(tail.apply(lines), scanner);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new LabException(LabException.Kind.UNAVAILABLE, "the reading of a log was interrupted", e);
            }
        }
        return scanner;
    }
}

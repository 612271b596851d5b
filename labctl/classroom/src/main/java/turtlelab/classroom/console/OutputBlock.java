package turtlelab.classroom.console;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Pattern;
import turtlelab.classroom.command.LessonScope;
import turtlelab.classroom.command.RefusedLineException;
import turtlelab.classroom.command.ShortPaths;
import turtlelab.classroom.journal.ConsoleLog;

/** The part of the transcript that one command writes. It shortens the server's paths, and bounds the output. */
final class OutputBlock implements LineSink {
    private static final int MAX_LENGTH = 1 << 20;
    private static final int MAX_REPORTS = 20;
    private static final Pattern REPORT = Pattern.compile("[\\w.-]{1,100}\\.html");

    private final ConsoleLog log;
    private final long command;
    private final LessonScope scope;
    private final Set<String> reports = new LinkedHashSet<>();
    private long length;

    OutputBlock(ConsoleLog log, long command, LessonScope scope) {
        this.log = log;
        this.command = command;
        this.scope = scope;
    }

    @Override
    public synchronized void accept(String line) {
        length += line.length() + 1;
        if (length > MAX_LENGTH) {
            throw new RefusedLineException("the output is cut at 1 MB: ask for less, or add | grep or | head");
        }
        log.add(command, "output", shorten(line));
        if (line.contains(".html") && reports.size() < MAX_REPORTS) {
            REPORT.matcher(line).results().limit(1).forEach(it -> reports.add(it.group()));
        }
    }

    /** Offers the reports that the output has named, now that they are written. */
    @Override
    public synchronized boolean finish() {
        for (var name : reports) {
            if (Files.isRegularFile(Path.of(scope.scratch(), name))) {
                log.add(command, "report", name);
            }
        }
        return true;
    }

    void addFailure(String message) {
        log.add(command, "failure", shorten(message));
    }

    private String shorten(String text) {
        return ShortPaths.apply(text, scope.scratch(), scope.certs());
    }
}

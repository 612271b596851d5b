package turtlelab.labctl.lab.status;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import turtlelab.common.base.Json;
import turtlelab.common.text.Printable;

/**
 * A scanner of a node's log, in either engine's formats, that keeps the errors of the last run. It takes the lines in
 * their order, and needs little memory for any number of them.
 */
final class LastRunScanner implements Consumer<String> {
    private static final int MAX_LENGTH = 400;
    private static final int MAX_DISTINCT_ERRORS = 500;
    private static final int RECENT_EVENTS = 30;

    /** etcd reports its variables on stderr even if it logs to a file. */
    private static final Pattern START = Pattern.compile(
            "turtled \\S+ \\(etcd API |etcd Version: |\"msg\":\"Running: |recognized and used environment variable");

    private static final Pattern FATAL = Pattern.compile("^panic: |\"level\":\"(fatal|panic)\"| C \\|"
            + " |this node must stop|permanently removed from the cluster|^Terminating due to java"
            + "|^fatal error: |^runtime/cgo: |failed to verify flags|error verifying flags"
            + "|^# There is insufficient memory");
    private static final Pattern ERROR = Pattern.compile("] ERROR |\"level\":\"error\"");

    /** etcd reports a locked database only as information. */
    private static final Pattern WARNING =
            Pattern.compile("] (WARN|ERROR) |\"level\":\"(warn|error)\"| [WE] \\| |flocked by another process");

    /** What any node logs that is cut off, and what etcd says of its settings at every start. */
    private static final Pattern SYMPTOM = Pattern.compile(
            "(?i)timed out|timeout|deadline exceeded|took too long|connection refused|connection reset|no leader"
                    + "|\\bEOF\\b|lost TCP|context canceled|leader changed|not recommended|deprecated");

    private static final Pattern STOP = Pattern.compile(
            "stopped gracefully|shutdown timed out|received terminated signal|received signal; shutting down");
    private static final Pattern TIME = Pattern.compile("\\d\\d:\\d\\d:\\d\\d");
    private static final Pattern NUMBER = Pattern.compile("\\d+");

    /** Notices of the launcher and the JVM, and the stack trace of a warning. */
    private static final Pattern HARMLESS =
            Pattern.compile("^(\\s|$|\\[?WARNING|NOTE: |Picked up |building |Caused by: |[a-z]+\\.[\\w.$]+(: |$))");

    private static final Pattern TEXT_HEADER = Pattern.compile("^\\S+ \\[[^]]*] [A-Z]+ \\w+ - |^\\S+ \\S+ [A-Z] \\| ");

    private final boolean isOwnOutput;
    private final Map<String, Repeated> errors = new HashMap<>();
    private Optional<String> fatal = Optional.empty();
    private Optional<String> lastEvent = Optional.empty();

    /** The first line after the last event. A rejected flag or JVM option is printed before logging begins. */
    private Optional<String> untimed = Optional.empty();

    private int lines;
    private int events;
    private boolean hasStart;
    private boolean hasStop;

    private record Repeated(String message, int count, int lastEvent) {}

    /** Creates a scanner; {@code isOwnOutput} says that only the node writes to the log, and no service manager. */
    LastRunScanner(boolean isOwnOutput) {
        this.isOwnOutput = isOwnOutput;
    }

    @Override
    public void accept(String line) {
        lines++;
        if (START.matcher(line).find()) {
            beginRun();
            return;
        }
        if (fatal.isEmpty() && FATAL.matcher(line).find()) {
            fatal = Optional.of(line);
        }
        if (TIME.matcher(line).find()) {
            acceptEvent(line);
        } else if (untimed.isEmpty() && isOwnOutput && !HARMLESS.matcher(line).find()) {
            untimed = Optional.of(line);
        }
    }

    private void beginRun() {
        hasStart = true;
        hasStop = false;
        fatal = Optional.empty();
        lastEvent = Optional.empty();
        untimed = Optional.empty();
        errors.clear();
    }

    private void acceptEvent(String line) {
        events++;
        lastEvent = Optional.of(line);
        untimed = Optional.empty();
        hasStop |= STOP.matcher(line).find();
        if (!WARNING.matcher(line).find()) {
            return;
        }
        var message = message(line);
        var shape = NUMBER.matcher(message).replaceAll("0");
        var known = errors.get(shape);
        if (known != null || errors.size() < MAX_DISTINCT_ERRORS) {
            errors.put(shape, new Repeated(message, known == null ? 1 : known.count() + 1, events));
        }
    }

    int lineCount() {
        return lines;
    }

    /** Whether the lines reach back to the start of the run. */
    boolean hasStart() {
        return hasStart;
    }

    /** Whether they reach back beyond a crash's stack traces, of which Go prints one for each goroutine. */
    boolean hasEvent() {
        return hasStart || events > 0;
    }

    /** Whether the node has logged that it was asked to stop. */
    boolean hasStop() {
        return hasStop;
    }

    /** Whether a warning of the run has this phrase. */
    boolean hasWarning(String phrase) {
        return errors.values().stream().anyMatch(it -> it.message().contains(phrase));
    }

    /** Empty if nothing but a signal ended the run. */
    Optional<ExitError> findExitError() {
        return fatal.or(() -> lastEvent.filter(ERROR.asPredicate()))
                .or(() -> untimed)
                .map(LastRunScanner::message)
                .map(it -> new ExitError(ExitError.Kind.of(it), shorten(it)));
    }

    /** A recent error is preferred, then one of a known kind, then one that is no mere symptom, then a frequent one. */
    Optional<LoggedError> findMostTellingError() {
        return errors.values().stream()
                .filter(it -> isRecent(it) || it.count() > 1)
                .max(Comparator.comparing(this::isRecent)
                        .thenComparing(it -> ExitError.Kind.of(it.message()) != ExitError.Kind.OTHER)
                        .thenComparing(it -> !SYMPTOM.matcher(it.message()).find())
                        .thenComparingInt(Repeated::count)
                        .thenComparingInt(Repeated::lastEvent))
                .map(it -> new LoggedError(
                        ExitError.Kind.of(it.message()), shorten(it.message()), it.count(), isRecent(it)));
    }

    private boolean isRecent(Repeated error) {
        return events - error.lastEvent() < RECENT_EVENTS;
    }

    private static String message(String line) {
        var json = Json.read(line);
        var text = TEXT_HEADER.matcher(line).replaceFirst("");
        if (json.has("msg")) {
            text = json.path("msg").asText()
                    + (json.has("error") ? ": " + json.path("error").asText() : "");
        }
        return Printable.line(text, " ").strip();
    }

    private static String shorten(String text) {
        if (text.length() <= MAX_LENGTH) {
            return text;
        }
        // An error in Go ends with its cause.
        return text.substring(0, MAX_LENGTH / 2) + "…" + text.substring(text.length() - MAX_LENGTH / 2);
    }
}

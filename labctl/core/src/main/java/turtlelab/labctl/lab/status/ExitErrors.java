package turtlelab.labctl.lab.status;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import turtlelab.common.base.Json;
import turtlelab.common.text.Printable;

/** A search of a stopped node's log for the error that ended it, in either engine's formats. */
final class ExitErrors {

    /** A Go panic has its reason before a long stack trace. */
    static final int LINES = 300;

    private static final int MAX_LENGTH = 400;
    private static final Pattern START =
            Pattern.compile("turtled \\S+ \\(etcd API |etcd Version: |\"msg\":\"Running: ");
    private static final Pattern FATAL = Pattern.compile("^panic: |\"level\":\"(fatal|panic)\"| C \\|"
            + " |this node must stop|permanently removed from the cluster|^Terminating due to java"
            + "|^fatal error: |failed to verify flags|error verifying flags");
    private static final Pattern ERROR = Pattern.compile("] ERROR |\"level\":\"error\"");
    private static final Pattern TIME = Pattern.compile("\\d\\d:\\d\\d:\\d\\d");

    /** Notices of the launcher and the JVM, and the stack trace of a warning. */
    private static final Pattern HARMLESS =
            Pattern.compile("^(\\s|$|\\[?WARNING|NOTE: |Picked up |building |Caused by: |[a-z]+\\.[\\w.$]+(: |$))");

    private static final Pattern TEXT_HEADER = Pattern.compile("^\\S+ \\[[^]]*] [A-Z]+ \\w+ - |^\\S+ \\S+ [A-Z] \\| ");

    private ExitErrors() {}

    /**
     * Empty if nothing but a signal ended the last run.
     *
     * @param isOwnOutput whether only the node writes to the log, and no service manager
     */
    static Optional<ExitError> find(List<String> log, boolean isOwnOutput) {
        var lastRun = log.reversed().stream()
                .takeWhile(START.asPredicate().negate())
                .toList()
                .reversed();
        // A rejected flag or JVM option is printed before logging begins.
        var untimed = lastRun.reversed().stream()
                .takeWhile(TIME.asPredicate().negate())
                .toList()
                .reversed();
        var lastEvent = lastRun.reversed().stream().filter(TIME.asPredicate()).findFirst();
        return lastRun.stream()
                .filter(FATAL.asPredicate())
                .findFirst()
                .or(() -> lastEvent.filter(ERROR.asPredicate()))
                .or(() -> untimed.stream()
                        .filter(it -> isOwnOutput && !HARMLESS.matcher(it).find())
                        .findFirst())
                .map(ExitErrors::message)
                .map(it -> new ExitError(ExitError.Kind.of(it), shorten(it)));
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

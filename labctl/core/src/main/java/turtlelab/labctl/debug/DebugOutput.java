package turtlelab.labctl.debug;

import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import turtlelab.common.base.Clock;
import turtlelab.common.base.DebugLog;

/** The printer of {@code labctl --debug}. Each record has the seconds since the start, and no secrets. */
public final class DebugOutput {
    public static final String FLAG = "--debug";
    public static final String VARIABLE = "LABCTL_DEBUG";

    private DebugOutput() {}

    public static boolean isRequestedBy(Map<String, String> environment) {
        return !List.of("", "0", "false").contains(environment.getOrDefault(VARIABLE, ""));
    }

    /** Turns the trace on for the rest of this process. */
    public static void enable(PrintStream err, Map<String, String> environment) {
        DebugLog.setTraceSink(createPrinter(err, environment));
    }

    static Consumer<String> createPrinter(PrintStream err, Map<String, String> environment) {
        var redactor = SecretRedactor.knowing(environment);
        long start = Clock.SYSTEM.nanos();
        return message -> {
            double seconds = Clock.SYSTEM.since(start).toMillis() / 1000.0;
            err.println(String.format(Locale.ROOT, "debug %7.3f %s", seconds, redactor.redact(message)));
        };
    }
}

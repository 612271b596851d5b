package turtlelab.labctl.cli;

import java.util.Locale;
import java.util.Map;

/**
 * The hidden aliases of renamed subcommands, options and values: old command lines keep working.
 */
final class LegacySpellings {
    private static final Map<String, Map<String, String>> OPTIONS = Map.of(
            "check",
            Map.of("--sin", "--inject-anomaly"),
            "compare",
            Map.of("--hesitate", "--start-delay", "--apart", "--stagger"),
            "room",
            Map.of("--teacher-may-reset", "--trainer-may-reset"));
    private static final Map<String, String> ANOMALIES = Map.of(
            "ghost-write",
            "failed-write-applied",
            "double-write",
            "duplicate-write",
            "early-lease",
            "early-lease-expiry",
            "shared-lock",
            "double-lock");

    private LegacySpellings() {}

    /** The same arguments in today's spelling. */
    static String[] translate(String... args) {
        int at = 0;
        while (at < args.length && (args[at].startsWith("--") || args[at].equals("help"))) {
            at += ArgumentReorderer.LAB_OPTIONS.contains(args[at]) ? 2 : 1;
        }
        var result = args.clone();
        for (int i = at + 1; i < args.length && !args[i].equals("--"); i++) {
            var parts = args[i].split("=", 2);
            var option = OPTIONS.getOrDefault(args[at], Map.of()).getOrDefault(parts[0], parts[0]);
            result[i] = parts.length == 2 ? option + "=" + after(option, parts[1]) : after(result[i - 1], option);
        }
        if (at + 1 < args.length && args[at].equals("certs") && args[at + 1].equals("spoil")) {
            result[at + 1] = "invalidate";
        }
        return result;
    }

    private static String after(String option, String value) {
        return option.equals("--inject-anomaly")
                ? ANOMALIES.getOrDefault(value.toLowerCase(Locale.ROOT).replace('_', '-'), value)
                : value;
    }
}

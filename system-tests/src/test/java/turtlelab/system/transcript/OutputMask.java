package turtlelab.system.transcript;

import java.util.regex.Pattern;

/** A part of a command's output that varies between runs and is not compared. */
enum OutputMask {
    /** Job control messages, which differ between interactive shells and scripts. */
    JOB("(?m)^(?:\\[\\d+][-+]?\\s+(?:\\d+$|[A-Z]).*|bash: line \\d+: +\\d+ [A-Z].*)\\n?", ""),
    CLOCK(
            "(?:\\b\\d{4}[-/]\\d\\d[-/]\\d\\d[T ]|\\b)\\d\\d:\\d\\d:\\d\\d(?:[.,]\\d+)?"
                    + "(?:Z|[-+]\\d\\d:?\\d\\d|\\b)",
            "TIME"),
    DURATION("\\b(?:\\d+(?:\\.\\d+)? ?(?:ns|[µu]s|ms|s|min|m|h))+\\b", "TIME"),
    SIZE("\\b\\d+(?:\\.\\d+)? ?(?:[kKMGT]i?B|B|bytes)\\b", "SIZE"),
    /** In a table it precedes the process's memory. */
    PROCESS("\\b(?:(?<=\\b(?:pid|PID) )\\d+|\\d+(?= +SIZE))\\b", "PROCESS"),
    /** In hexadecimal without leading zeros, or in JSON. */
    IDENTITY("\\b(?:[0-9a-f]{13,16}|\\d{17,20})\\b", "IDENTITY");

    private final Pattern pattern;
    private final String instead;

    OutputMask(String pattern, String instead) {
        this.pattern = Pattern.compile(pattern);
        this.instead = instead;
    }

    /** Replaces each varying part by a fixed word. */
    static String normalize(String text) {
        var normalize = text;
        for (var each : values()) {
            normalize = each.pattern.matcher(normalize).replaceAll(each.instead);
        }
        return normalize;
    }
}

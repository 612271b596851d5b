package turtlelab.labctl.doctor.report;

import java.util.ArrayList;
import java.util.regex.Pattern;

/** A filter that keeps the end of a log, without debug records, which quote users' requests. */
final class LogExcerpt {
    /** How many lines to read, since most of them may be debug records. */
    static final int LINES_TO_READ = 2000;

    private static final int MAX_LINES = 200;

    /** In turtled's text format, in JSON, and in etcd 3.4's text format. */
    private static final Pattern DEBUG =
            Pattern.compile("\\] (DEBUG|TRACE) |\"level\":\"(?i:debug|trace)\"|\\d [DT] \\| ");

    private static final Pattern STACK_TRACE =
            Pattern.compile("^\\s*(at |\\.\\.\\. |Caused by: |Suppressed: |[\\w.$]+(Exception|Error)\\b)");

    private LogExcerpt() {}

    static String of(String log) {
        var kept = new ArrayList<String>();
        int omitted = 0;
        boolean inDebug = false;
        for (var line : log.lines().toList()) {
            inDebug = DEBUG.matcher(line).find()
                    || (inDebug && STACK_TRACE.matcher(line).find());
            if (inDebug) {
                omitted++;
            } else {
                kept.add(line);
            }
        }
        var end = String.join("\n", kept.subList(Math.max(0, kept.size() - MAX_LINES), kept.size()));
        return omitted == 0 ? end : end + "\n(debug lines omitted: " + omitted + ")";
    }
}

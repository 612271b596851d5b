package turtlelab.system.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A rule that no node thread interrupts another. Most threads may read the store, and interrupting
 * a reader closes the file for all of them. Cancel a wait with a flag and a wakeup; stop a pool
 * with {@code shutdown} and by clearing its queue.
 */
final class InterruptRule {

    private static final Pattern INTERRUPT = Pattern.compile(
            "(?<!currentThread\\(\\))(?:\\.|::)\\s*(?:interrupt|shutdownNow)\\b" + "|\\bcancel\\(true\\)");

    /** The files that may interrupt once, with the reason it is safe. */
    private static final Map<String, String> ALLOWED = Map.of(
            "grpc/server/RpcServer.java", "gRPC ends connections, and interrupts nobody",
            "grpc/aot/TrainingLoad.java", "gRPC ends connections, and interrupts nobody",
            "http/gateway/StreamRequestReader.java", "only while the thread waits for its client");

    private InterruptRule() {}

    static List<RuleViolation> check(SourceFile source) {
        if (!source.isJava() || !source.has("src/main/java/turtlelab/node")) {
            return List.of();
        }
        var findings = new ArrayList<RuleViolation>();
        var code = JavaText.codeOf(source.text());
        for (var found = INTERRUPT.matcher(code); found.find(); ) {
            var line = (int) code.substring(0, found.start()).lines().count();
            findings.add(source.violation(line, "interrupts a thread that may read the store"));
        }
        return isAllowed(source) && findings.size() == 1 ? List.of() : findings;
    }

    private static boolean isAllowed(SourceFile source) {
        return ALLOWED.keySet().stream().anyMatch(source.unixPath()::endsWith);
    }
}

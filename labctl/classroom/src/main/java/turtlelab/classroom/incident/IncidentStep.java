package turtlelab.classroom.incident;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A command of the participant, timed in milliseconds since the start.
 *
 * @param words the arguments of {@code labctl}
 * @param servedBy the node that served it, if another client sent it; otherwise empty
 */
public record IncidentStep(
        long at,
        List<String> words,
        int exit,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        String servedBy) {
    private static final int USAGE_ERROR = 1;
    private static final int REFUSED = 2;
    private static final Pattern LAB_OPTION = Pattern.compile("--(lab|seat|driver|engine)[= ]\\S+ ?");
    private static final Pattern READ_ONLY_FLAG = Pattern.compile("-h|--help|--dry-run|--show");
    private static final Pattern MUTATING = Pattern.compile(
            "(up|down|start|stop|restart|kill|pause|resume|add|replace|join|fault (add|heal|script)|certs"
                    + " (create|renew|revoke|invalidate|spoil))( .*)?",
            Pattern.DOTALL);
    private static final String WRITES =
            "put|del|txn|compaction|defrag|move-leader|make-mirror|set|setdir|mk|mkdir|rm|rmdir"
                    + "|update|updatedir|member (?:add|remove|update|promote)|alarm disarm"
                    + "|snapshot restore|lease (?:grant|revoke)";

    /** Matches the first etcdctl subcommand in a line; later arguments may be arbitrary keys. */
    private static final Pattern CLIENT_COMMAND = Pattern.compile("(?<!\\S)(?:get|ls|watch|(" + WRITES + "))(?!\\S)");

    public IncidentStep {
        words = List.copyOf(words);
    }

    /** A command of labctl. */
    public IncidentStep(long at, List<String> words, int exit) {
        this(at, words, exit, "");
    }

    /** Another client's request, named by its etcdctl subcommand. */
    public static IncidentStep served(long at, String verb, String node) {
        return new IncidentStep(at, List.of("ctl", verb), 0, node);
    }

    /** Whether it may have changed something; read-only and refused commands are free. */
    public boolean changes() {
        return exit != USAGE_ERROR && exit != REFUSED && asksForAChange();
    }

    private boolean asksForAChange() {
        var line = line();
        if (words.stream().anyMatch(READ_ONLY_FLAG.asMatchPredicate())) {
            return false;
        }
        if (line.startsWith("ctl ") || (line.startsWith("exec ") && line.contains("etcdctl"))) {
            var verb = CLIENT_COMMAND.matcher(line);
            return verb.find() && verb.group(1) != null;
        }
        return MUTATING.matcher(line).matches();
    }

    /** Whether one of the earlier steps has healed the same fault, and none has injected a fault since. */
    boolean repeatsHeal(List<IncidentStep> earlier) {
        var line = line();
        return line.startsWith("fault heal")
                && earlier.reversed().stream()
                        .takeWhile(it -> !it.line().matches("(?s)fault (add|script).*"))
                        .anyMatch(it -> it.exit == 0 && it.line().equals(line));
    }

    /** Whether it overrides a guard. */
    public boolean forces() {
        return changes() && words.stream().anyMatch(it -> it.matches("(--|.*[:=])force(-.*|=true)?"));
    }

    /** Whether it reveals this symptom. */
    public boolean reveals(Incident.Symptom symptom) {
        return !asksForAChange() && line().contains(symptom.key());
    }

    /** Whether it is about the game, and not about the cluster. */
    public boolean asksThePager() {
        return line().matches("(?s)(incident|lesson|room|completion)( .*)?");
    }

    private String line() {
        return LAB_OPTION.matcher(String.join(" ", words)).replaceAll("").strip();
    }
}

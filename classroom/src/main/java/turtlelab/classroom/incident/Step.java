package turtlelab.classroom.incident;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A command of the learner, so many milliseconds after the beginning.
 *
 * @param words what stood behind {@code labctl}
 */
public record Step(long at, List<String> words, int exit) {
    private static final int MISTAKEN = 1;
    private static final int REFUSED = 2;
    private static final Pattern OF_THE_LAB =
            Pattern.compile("--(lab|seat|driver|engine)[= ]\\S+ ?");
    private static final Pattern ONLY_ASKING = Pattern.compile("-h|--help|--dry-run|--show");
    private static final Pattern CHANGING =
            Pattern.compile(
                    "(up|down|start|stop|restart|kill|pause|resume|add|replace|join"
                            + "|fault (add|heal|script)|certs (create|renew|revoke|spoil))( .*)?",
                    Pattern.DOTALL);
    private static final String WRITES =
            "put|del|txn|compaction|defrag|move-leader|make-mirror|set|setdir|mk|mkdir|rm|rmdir"
                    + "|update|updatedir|member (?:add|remove|update|promote)|alarm disarm"
                    + "|snapshot restore|lease (?:grant|revoke)";

    /** The first of etcdctl's verbs in a line; what follows it may be a key of any name. */
    private static final Pattern CLIENT_VERB =
            Pattern.compile("(?<!\\S)(?:get|ls|watch|(" + WRITES + "))(?!\\S)");

    public Step {
        words = List.copyOf(words);
    }

    /** Whether it has changed something, or may have; looking and being refused cost nothing. */
    public boolean changes() {
        return exit != MISTAKEN && exit != REFUSED && asksForAChange();
    }

    private boolean asksForAChange() {
        var line = line();
        if (words.stream().anyMatch(ONLY_ASKING.asMatchPredicate())) {
            return false;
        }
        if (line.startsWith("ctl ") || (line.startsWith("exec ") && line.contains("etcdctl"))) {
            var verb = CLIENT_VERB.matcher(line);
            return verb.find() && verb.group(1) != null;
        }
        return CHANGING.matcher(line).matches();
    }

    /** Whether it overrules a guard. */
    public boolean forces() {
        return changes()
                && words.stream().anyMatch(it -> it.matches("(--|.*[:=])force(-.*|=true)?"));
    }

    /** Whether it is the command of this sign. */
    public boolean sees(Incident.Sign sign) {
        return !asksForAChange() && line().contains(sign.key());
    }

    /** Whether it is about the game, and not about the cluster. */
    public boolean asksThePager() {
        return line().matches("(?s)(incident|lesson|room|completion)( .*)?");
    }

    private String line() {
        return OF_THE_LAB.matcher(String.join(" ", words)).replaceAll("").strip();
    }
}

package turtlelab.labctl.teach.canary;

import java.util.List;
import turtlelab.labctl.lab.CommandLog;

/**
 * A mutating request that a node served between two wall-clock times, in milliseconds.
 *
 * @param verb the etcdctl subcommand that sends such a request
 */
public record ServedChange(long from, long to, String node, String verb) {
    private static final List<String> MEMBERSHIP_COMMANDS = List.of("add", "replace", "join", "heal", "remove-member");

    /** Whether this labctl command may have sent it, and is therefore counted in its place. */
    public boolean isExplainedBy(CommandLog.Entry command) {
        if (command.at() > to || command.at() + command.millis() < from) {
            return false;
        }
        var words = command.words();
        if (words.containsAll(List.of(verb.split(" ", -1)))) {
            return true;
        }
        if (words.contains("ctl") || words.contains("wipe")) {
            return false;
        }
        return words.contains("bench")
                || words.contains("check")
                || (verb.startsWith("member ") && MEMBERSHIP_COMMANDS.stream().anyMatch(words::contains));
    }
}

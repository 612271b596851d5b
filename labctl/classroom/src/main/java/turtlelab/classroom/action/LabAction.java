package turtlelab.classroom.action;

import java.util.List;
import java.util.regex.Pattern;

/**
 * An action with validated arguments, none of which can be mistaken for an option. Invalid
 * arguments cause an {@link IllegalArgumentException} with a message for the user.
 */
public record LabAction(Type verb, List<String> words) {
    public LabAction {
        words = List.copyOf(words);
        if (words.size() != verb.argTypes.size()) {
            throw new IllegalArgumentException(
                    "%s takes %d arguments, not %d".formatted(verb, verb.argTypes.size(), words.size()));
        }
        for (int i = 0; i < words.size(); i++) {
            verb.argTypes.get(i).check(words.get(i));
        }
    }

    /** The actions that a page can request. */
    public enum Type {
        KILL(ArgType.NAME),
        PAUSE(ArgType.NAME),
        RESUME(ArgType.NAME),
        START(ArgType.NAME),
        ISOLATE(ArgType.NAME),
        CUT(ArgType.NAME, ArgType.NAME),
        SLOW(ArgType.NAME),
        /** Partitions these nodes from all others. */
        PARTITION(ArgType.NAMES),
        DROP_INBOUND(ArgType.NAME),
        DROP_OUTBOUND(ArgType.NAME),
        DISK_SLOW(ArgType.NAME),
        DISK_FULL(ArgType.NAME),
        HEAL(ArgType.NUMBER),
        HEAL_ALL,
        ADD,
        REMOVE(ArgType.NAME),
        REPLACE(ArgType.NAME),
        LEAD(ArgType.NAME),
        /** Takes a node, a key and a value. */
        PUT(ArgType.NAME, ArgType.TEXT, ArgType.TEXT),
        /** Takes a node and a key. */
        GET(ArgType.NAME, ArgType.TEXT),
        GET_SERIALIZABLE(ArgType.NAME, ArgType.TEXT),
        DELETE(ArgType.NAME, ArgType.TEXT),
        /** Expires this node's election timer. */
        TIME_TIMEOUT(ArgType.NAME),
        TIME_FULL,
        TIME_TENTH,
        TIME_HUNDREDTH,
        TIME_HAND,
        /** Advances to the next event or deadline. */
        TIME_NEXT,
        /** Delivers the held message with this number. */
        LET_GO(ArgType.NUMBER),
        LOSE(ArgType.NUMBER),
        DELIVER_ALL,
        DROP_ALL,
        LESSON_START(ArgType.NAME),
        LESSON_START_ETCD(ArgType.NAME),
        /** Runs the step's command with this number; the page never sends a command line. */
        LESSON_RUN(ArgType.NUMBER),
        LESSON_ANSWER(ArgType.TEXT),
        LESSON_PREDICT(ArgType.NUMBER),
        LESSON_CHECK,
        LESSON_HINT,
        LESSON_SOLVE,
        LESSON_RESET,
        LESSON_UNDO,
        /** Takes back the move with this number, and all later ones. */
        LESSON_UNDO_FROM(ArgType.NUMBER),
        /** Begins the step with this number. */
        LESSON_RETRY(ArgType.NUMBER),
        LESSON_NEXT,
        /** Takes the words of the trainer's offer. */
        ACCEPT_OFFER(ArgType.OFFER),
        INCIDENT_START(ArgType.NAME),
        INCIDENT_START_ETCD(ArgType.NAME),
        INCIDENT_HINT,
        INCIDENT_FINISH,
        INCIDENT_GIVE_UP,
        RAISE_HAND,
        LOWER_HAND;

        private final List<ArgType> argTypes;

        Type(ArgType... argTypes) {
            this.argTypes = List.of(argTypes);
        }
    }

    private enum ArgType {
        NAME("[A-Za-z0-9][A-Za-z0-9._-]{0,62}", "a name has letters, digits, '.', '_' and '-'"),
        NAMES("[A-Za-z0-9][A-Za-z0-9._,-]{0,999}", "name one or more nodes, with commas"),
        OFFER(
                "(lesson|incident) start( [a-z0-9][\\w.-]*){0,2}( --draw \\d+)?( --engine [a-z][\\w.@]*)?",
                "this is no offer of a lesson or incident"),
        NUMBER("[0-9]{1,18}", "expected a number"),
        TEXT("[^\\x00]{1,1000}", "a key, value or answer has 1 to 1000 characters");

        private final Pattern pattern;
        private final String rule;

        ArgType(String pattern, String rule) {
            this.pattern = Pattern.compile(pattern);
            this.rule = rule;
        }

        void check(String arg) {
            if (!pattern.matcher(arg).matches()) {
                throw new IllegalArgumentException(rule);
            }
        }
    }
}

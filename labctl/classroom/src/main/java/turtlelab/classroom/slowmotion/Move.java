package turtlelab.classroom.slowmotion;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.classroom.command.CommandTrait;
import turtlelab.classroom.command.ParsedCommand;
import turtlelab.common.labclock.MessageKinds;
import turtlelab.labctl.fault.relay.MessageEvent;

/**
 * One thing that a participant did while time was paused, in a form that fits another run.
 *
 * @param words a message's sender, receiver, kind and place among those like it; a node; or the
 *     arguments of a command
 * @param before the running nodes just before it
 * @param continues whether the same command has also made the move before it
 * @param message the number that a delivered or dropped message has in this run; otherwise 0
 * @param held the sender, receiver and kind of each message that was held just before it, the oldest first
 * @param input what a request has read from its standard input
 */
public record Move(
        Kind kind,
        List<String> words,
        Map<String, NodeSummary> before,
        boolean continues,
        long message,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<List<String>> held,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        String input) {
    /** What a repeated command answers when it is asked for a new password, and to confirm it. */
    private static final String SUBSTITUTE_PASSWORD = "password\npassword\n";

    /** Creates a move that concerns no message. */
    public Move(Kind kind, List<String> words, Map<String, NodeSummary> before, boolean continues) {
        this(kind, words, before, continues, 0, List.of(), "");
    }

    /** Returns this move for a run in which its message has another number. */
    public Move withMessage(long number) {
        return new Move(kind, words, before, continues, number, held, input);
    }

    /** The kind of move that this command is. It is none if it can change neither a node nor the held messages. */
    public static Optional<Kind> kindOf(ParsedCommand command) {
        return switch (command.effect()) {
            case READS_KEYS, QUERIES, WRITES_KEYS, ADMINISTERS, CHANGES_MEMBERS -> Optional.of(Kind.REQUEST);
            case CHANGES_PROCESSES, CHANGES_FAULTS, CHANGES_SETUP -> Optional.of(Kind.COMMAND);
            // `labctl time` records a move for each message, and a workload cannot be repeated.
            case NONE, META, OBSERVES, MOVES_TIME, RUNS_WORKLOAD -> Optional.empty();
        };
    }

    /** The standard input with which its command is repeated. Passwords are not stored, so a user gets another one. */
    public String inputToRepeat() {
        return ParsedCommand.ofRecorded(words).has(CommandTrait.ASKS_PASSWORD) ? SUBSTITUTE_PASSWORD : input;
    }

    /** Whether it has read its input from a terminal, so that it cannot be repeated. */
    public boolean lacksInput() {
        return kind == Kind.REQUEST
                && input.isEmpty()
                && ParsedCommand.ofRecorded(words).readsInput();
    }

    /** Whether the participant has made it, and it is no mere marker. */
    @JsonIgnore
    public boolean isMade() {
        return kind != Kind.STEP && kind != Kind.END;
    }

    /** What was done. */
    public enum Kind {
        DELIVER,
        DROP,
        TIMEOUT,
        NEXT,
        /** A labctl command, such as {@code kill}. */
        COMMAND,
        /** A client request, which may wait for later moves. */
        REQUEST,
        /** Time has begun to run, so that nothing after it can be repeated. */
        RESUME,
        /** No move: the lesson has gone on to its next step. */
        STEP,
        /** No move: it only carries the final state. */
        END
    }

    /** Numbers differ between runs, so a message is named by its link and kind. */
    static List<String> identify(MessageEvent message, List<MessageEvent> held) {
        var name = name(message);
        long older = held.stream()
                .filter(it -> name(it).equals(name) && it.number() < message.number())
                .count();
        return Stream.concat(name.stream(), Stream.of(String.valueOf(older))).toList();
    }

    static List<String> name(MessageEvent message) {
        return List.of(message.link().from(), message.link().to(), message.kind());
    }

    /** The held message that this delivery or drop means. */
    public Optional<MessageEvent> find(List<MessageEvent> held) {
        return held.stream().filter(it -> identify(it, held).equals(words)).findFirst();
    }

    /** A phrase, such as {@code deliver RequestVote from turtle3 to turtle2}. */
    public String describe() {
        return switch (kind) {
            case DELIVER, DROP ->
                "%s %s from %s to %s"
                        .formatted(
                                kind == Kind.DROP ? "drop" : "deliver",
                                MessageKinds.toRpcName(words.get(2)),
                                words.get(0),
                                words.get(1));
            case TIMEOUT -> "time out " + words.getFirst();
            case NEXT -> "advance time";
            case COMMAND -> String.join(" ", words);
            case REQUEST -> String.join(" ", subject());
            case RESUME -> "resume time";
            case STEP -> "next step";
            case END -> "stop";
        };
    }

    /** Its words, of which a request keeps only its verb and its first operand, such as the key. */
    public List<String> subject() {
        if (kind != Kind.REQUEST) {
            return words;
        }
        var command = ParsedCommand.ofRecorded(words);
        return Stream.concat(
                        Stream.of(command.verb()), command.operands().stream().limit(1))
                .toList();
    }
}

package turtlelab.labctl.slowmotion;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.common.labclock.MessageKinds;
import turtlelab.labctl.fault.relay.MessageEvent;

/**
 * One thing that a participant did while time was paused, in a form that fits another run.
 *
 * @param words a message's sender, receiver, kind and place among those like it; a node; or the
 *     arguments of a command
 * @param before the running nodes just before it
 * @param continues whether the same command has also made the move before it
 */
public record Move(Kind kind, List<String> words, Map<String, NodeSummary> before, boolean continues) {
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

    private static List<String> name(MessageEvent message) {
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
            case REQUEST ->
                words.stream()
                        .dropWhile(it -> !it.matches("get|put|del"))
                        .limit(2)
                        .collect(Collectors.joining(" "));
            case RESUME -> "resume time";
            case STEP -> "next step";
            case END -> "stop";
        };
    }
}

package turtlelab.classroom.slowmotion;

import java.util.List;
import java.util.Optional;
import turtlelab.labctl.fault.relay.MessageEvent;

/** A filter for held messages. An empty list matches everything. */
public record MessageSelector(Optional<Long> number, List<String> from, List<String> to, List<String> kinds) {

    /** How many of the matching messages a step takes. */
    public enum Scope {
        OLDEST,
        ALL,
        /** Also those that are sent in response, until none is held. */
        UNTIL_IDLE
    }

    /** The message of this number, or else any. */
    public static MessageSelector of(Optional<Long> number) {
        return new MessageSelector(number, List.of(), List.of(), List.of());
    }

    boolean matches(MessageEvent message) {
        return number.map(it -> it == message.number()).orElse(true) && matches(Move.name(message));
    }

    /** Whether it selects a message that a {@link Move} names by its sender, receiver and kind. */
    public boolean matches(List<String> name) {
        return allows(from, name.get(0)) && allows(to, name.get(1)) && allows(kinds, name.get(2));
    }

    /** Whether it names a sender, a receiver or a kind. */
    public boolean hasFilter() {
        return !from.isEmpty() || !to.isEmpty() || !kinds.isEmpty();
    }

    private static boolean allows(List<String> wanted, String value) {
        return wanted.isEmpty() || wanted.contains(value);
    }
}

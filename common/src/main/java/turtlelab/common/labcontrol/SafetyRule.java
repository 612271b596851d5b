package turtlelab.common.labcontrol;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A safety rule of Raft that a challenge can turn off. */
public enum SafetyRule {
    ELECTION_RESTRICTION("the election restriction"),
    OWN_TERM_COMMIT("the commit rule for earlier terms"),
    PERSISTED_VOTE("the persisted vote"),
    CONSISTENCY_CHECK("the log consistency check"),
    READ_INDEX("the ReadIndex round");

    private final String title;

    SafetyRule(String title) {
        this.title = title;
    }

    public static Optional<SafetyRule> parse(String text) {
        return Stream.of(values()).filter(it -> it.toString().equals(text)).findFirst();
    }

    /** The sentence that logs, {@code status} and the page show while it is off. */
    public String warning() {
        return "UNSAFE: %s is turned off for a challenge.".formatted(title);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

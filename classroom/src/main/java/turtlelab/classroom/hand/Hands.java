package turtlelab.classroom.hand;

import java.util.List;
import java.util.Optional;

/** Does to a lab what a verb of labctl would do. */
public interface Hands {
    /** What would happen; changes nothing. */
    Forecast whatIf(Deed deed) throws InterruptedException;

    /**
     * Does it, and returns when it is done.
     *
     * @param despite the sentence of the guard that has refused, to do it all the same
     */
    Outcome perform(Deed deed, Optional<String> despite) throws InterruptedException;

    /**
     * What a deed would lead to.
     *
     * @param command does the same in a terminal
     * @param safe whether writes would go on
     * @param without the nodes that would take no part afterwards
     */
    record Forecast(String command, boolean safe, String sentence, List<String> without) {}

    /**
     * What has come of a deed.
     *
     * @param said what the command has printed; for {@code REFUSED} the guard's sentence
     */
    record Outcome(String command, Ending ending, String said) {}

    /** How a deed has ended. */
    enum Ending {
        DONE,
        REFUSED,
        FAILED
    }
}

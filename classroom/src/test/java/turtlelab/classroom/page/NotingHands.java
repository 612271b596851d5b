package turtlelab.classroom.page;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import turtlelab.classroom.hand.Deed;
import turtlelab.classroom.hand.Hands;

/**
 * A fake executor that records actions; its guard refuses to remove a member.
 */
final class NotingHands implements Hands {
    static final String GUARD = "That would leave no majority.";

    final List<Deed> done = new CopyOnWriteArrayList<>();

    @Override
    public Forecast whatIf(Deed deed) {
        return new Forecast("labctl kill turtle1", true, "Writes go on.", deed.words());
    }

    @Override
    public Outcome perform(Deed deed, Optional<String> despite) {
        if (deed.verb() == Deed.Verb.REMOVE && !despite.equals(Optional.of(GUARD))) {
            return new Outcome("labctl remove", Ending.REFUSED, GUARD);
        }
        done.add(deed);
        return new Outcome("labctl", Ending.DONE, "Done.");
    }
}

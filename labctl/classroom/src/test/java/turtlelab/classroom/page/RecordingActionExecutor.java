package turtlelab.classroom.page;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import turtlelab.classroom.action.ActionExecutor;
import turtlelab.classroom.action.LabAction;

/** A fake executor that records actions; its guard refuses to remove a member. */
final class RecordingActionExecutor implements ActionExecutor {
    static final String GUARD = "That would leave no majority.";

    final List<LabAction> done = new CopyOnWriteArrayList<>();

    @Override
    public Forecast preview(LabAction action) {
        return new Forecast("labctl kill turtle1", true, "Writes go on.", action.words());
    }

    @Override
    public Outcome perform(LabAction action, Optional<String> despite) {
        if (action.verb() == LabAction.Type.REMOVE && !despite.equals(Optional.of(GUARD))) {
            return new Outcome("labctl remove", Status.REFUSED, GUARD);
        }
        done.add(action);
        return new Outcome("labctl", Status.DONE, "Done.");
    }
}

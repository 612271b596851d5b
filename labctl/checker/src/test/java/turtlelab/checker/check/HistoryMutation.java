package turtlelab.checker.check;

import java.util.function.Consumer;
import turtlelab.checker.fixture.HistoryEditor;
import turtlelab.checker.result.AnomalyKind;
import turtlelab.checker.result.Guarantee;

/** A change that makes any generated history violate a guarantee in a known way. */
record HistoryMutation(
        String name, Guarantee guarantee, AnomalyKind kind, Consumer<HistoryEditor> edit) {
    @Override
    public String toString() {
        return name;
    }
}

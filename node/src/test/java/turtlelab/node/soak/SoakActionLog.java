package turtlelab.node.soak;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** A log of the actions of the last rounds. */
final class SoakActionLog {
    private static final int ROUNDS = 5;

    private final ArrayDeque<List<String>> last = new ArrayDeque<>();
    private int rounds;

    void begin() {
        rounds++;
        last.add(new ArrayList<>(List.of("round " + rounds + ": ")));
        if (last.size() > ROUNDS) {
            last.remove();
        }
    }

    /** Records an action as pending until it completes. */
    void started(SoakAction action) {
        last.getLast().add("tried " + action);
    }

    void completed(String what) {
        last.getLast().removeLast();
        last.getLast().add(what);
    }

    List<String> rounds() {
        return last.stream()
                .map(it -> it.getFirst() + String.join("; ", it.subList(1, it.size())))
                .toList();
    }
}

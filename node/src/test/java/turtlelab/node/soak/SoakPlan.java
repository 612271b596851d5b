package turtlelab.node.soak;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;

/**
 * A seeded schedule of actions per round. Action types are drawn from a shuffled deck, so all occur
 * before the deck repeats.
 */
final class SoakPlan {
    static final int MIN_MEMBERS = 3;
    static final int MAX_MEMBERS = 5;
    private static final int MAX_STEPS = 3;
    private static final int MAX_INDEX = 60; // a multiple of any number of members
    private static final int MAX_DELAY_MILLIS = 400;
    private static final int MAX_PAUSE_MILLIS = 1500;
    private static final int MAX_KEPT = 2000;

    private final Random random;
    private final Deque<ActionType> cards = new ArrayDeque<>();
    private int members = MIN_MEMBERS;

    SoakPlan(long seed) {
        this.random = new Random(seed);
    }

    /** An action and its delay after the previous one. */
    record Step(int afterMillis, SoakAction action) {}

    private enum ActionType {
        KILL(2),
        KILL_ALL(1),
        STOP(1),
        PAUSE(1),
        DEFRAGMENT(1),
        DEFRAGMENT_AND_KILL(6),
        COMPACT(2),
        RESTORE(1),
        ADD(2),
        REPLACE(1),
        REMOVE(1);

        private final int times;

        ActionType(int times) {
            this.times = times;
        }
    }

    /** What the next round is made of. */
    List<Step> next() {
        var steps = new ArrayList<Step>();
        int count = 1 + random.nextInt(MAX_STEPS);
        for (int i = 0; i < count; i++) {
            steps.add(new Step(random.nextInt(MAX_DELAY_MILLIS), action(type())));
        }
        return steps;
    }

    private ActionType type() {
        if (cards.isEmpty()) {
            var pack = new ArrayList<ActionType>();
            for (var type : ActionType.values()) {
                pack.addAll(Collections.nCopies(type.times, type));
            }
            Collections.shuffle(pack, random);
            cards.addAll(pack);
        }
        return cards.remove();
    }

    private SoakAction action(ActionType type) {
        int index = random.nextInt(MAX_INDEX);
        return switch (type) {
            case KILL -> new SoakAction.Kill(index);
            case KILL_ALL -> new SoakAction.KillAll();
            case STOP -> new SoakAction.Stop(index);
            case PAUSE -> new SoakAction.Pause(index, random.nextInt(MAX_PAUSE_MILLIS));
            case DEFRAGMENT -> new SoakAction.Defragment(index);
            case DEFRAGMENT_AND_KILL -> new SoakAction.DefragmentAndKill(index, percent());
            case COMPACT -> new SoakAction.Compact(random.nextInt(MAX_KEPT));
            case RESTORE -> new SoakAction.Restore(index);
            case REPLACE -> new SoakAction.Replace(index);
            case ADD -> members < MAX_MEMBERS ? add() : remove(index);
            case REMOVE -> members > MIN_MEMBERS ? remove(index) : add();
        };
    }

    /** The moment right after a defragmentation is the most critical. */
    private int percent() {
        return random.nextBoolean() ? 100 : random.nextInt(100);
    }

    private SoakAction add() {
        members++;
        return new SoakAction.Add(random.nextBoolean());
    }

    private SoakAction remove(int index) {
        members--;
        return new SoakAction.Remove(index);
    }
}

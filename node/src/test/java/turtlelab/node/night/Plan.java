package turtlelab.node.night;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;

/**
 * A seeded schedule of actions per round. Action types are drawn from a shuffled deck, so all occur before the deck repeats.
 */
final class Plan {
    static final int FEWEST = 3;
    static final int MOST = 5;
    private static final int MOST_STEPS = 3;
    private static final int MOST_PLACES = 60; // a multiple of any number of members
    private static final int LONGEST_REST_MILLIS = 400;
    private static final int LONGEST_PAUSE_MILLIS = 1500;
    private static final int MOST_KEPT = 2000;

    private final Random chance;
    private final Deque<Card> cards = new ArrayDeque<>();
    private int members = FEWEST;

    Plan(long seed) {
        this.chance = new Random(seed);
    }

    /**
 * An action and its delay after the previous one.
 */
    record Step(int afterMillis, Deed deed) {}

    private enum Card {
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

        Card(int times) {
            this.times = times;
        }
    }

    /** What the next round is made of. */
    List<Step> next() {
        var steps = new ArrayList<Step>();
        int count = 1 + chance.nextInt(MOST_STEPS);
        for (int i = 0; i < count; i++) {
            steps.add(new Step(chance.nextInt(LONGEST_REST_MILLIS), deed(card())));
        }
        return steps;
    }

    private Card card() {
        if (cards.isEmpty()) {
            var pack = new ArrayList<Card>();
            for (var card : Card.values()) {
                pack.addAll(Collections.nCopies(card.times, card));
            }
            Collections.shuffle(pack, chance);
            cards.addAll(pack);
        }
        return cards.remove();
    }

    private Deed deed(Card card) {
        int place = chance.nextInt(MOST_PLACES);
        return switch (card) {
            case KILL -> new Deed.Kill(place);
            case KILL_ALL -> new Deed.KillAll();
            case STOP -> new Deed.Stop(place);
            case PAUSE -> new Deed.Pause(place, chance.nextInt(LONGEST_PAUSE_MILLIS));
            case DEFRAGMENT -> new Deed.Defragment(place);
            case DEFRAGMENT_AND_KILL -> new Deed.DefragmentAndKill(place, percent());
            case COMPACT -> new Deed.Compact(chance.nextInt(MOST_KEPT));
            case RESTORE -> new Deed.Restore(place);
            case REPLACE -> new Deed.Replace(place);
            case ADD -> members < MOST ? add() : remove(place);
            case REMOVE -> members > FEWEST ? remove(place) : add();
        };
    }

    /**
 * The moment right after a defragmentation is the most critical.
 */
    private int percent() {
        return chance.nextBoolean() ? 100 : chance.nextInt(100);
    }

    private Deed add() {
        members++;
        return new Deed.Add(chance.nextBoolean());
    }

    private Deed remove(int place) {
        members--;
        return new Deed.Remove(place);
    }
}

package turtlelab.node.stress.search;

import java.util.List;
import java.util.Random;

/** The v2 keys that a search stores before it sends its requests. Each has a directory of its own. */
record V2Shape(int keys, int valueBytes) {
    static final String DIRECTORY = "/k";
    static final V2Shape SMALL = new V2Shape(2, 1_000_000);

    /** Picks a shape that fills most of the budget for the tree. */
    static V2Shape pickLarge(Random random) {
        int valueBytes = RequestGenerator.pick(random, List.of(7_000, 14_000, 100_000, 1_000_000));
        return new V2Shape(25_000_000 / valueBytes, valueBytes);
    }

    static String key(int number) {
        return DIRECTORY + "/" + number + "/config";
    }

    /** A key that lies next to a stored one, in the tree and on disk. */
    static String neighbour(int number) {
        return DIRECTORY + "/" + number + "/alive";
    }
}

package turtlelab.checker.history;

import java.util.List;
import java.util.stream.LongStream;

/**
 * The names of the keys that are put once and never changed, so that a read at the end shows exactly which of those
 * writes are lost. They are in groups, each of which fits into one response.
 */
public final class UniqueKeys {
    private static final String PREFIX = "u/";
    private static final int GROUP_SIZE = 1000;

    private UniqueKeys() {}

    public static String keyOf(long number) {
        return PREFIX + number / GROUP_SIZE + "/" + number;
    }

    /** Whether it is such a key, or the prefix of a group. */
    public static boolean includes(String key) {
        return key.startsWith(PREFIX);
    }

    /** The prefix of the key's group. */
    public static String groupOf(String key) {
        return key.substring(0, key.lastIndexOf('/') + 1);
    }

    /** The prefixes of the groups of this many keys. */
    public static List<String> listGroups(long count) {
        return LongStream.range(0, Math.ceilDiv(count, GROUP_SIZE))
                .mapToObj(it -> groupOf(keyOf(it * GROUP_SIZE)))
                .toList();
    }
}

package turtlelab.common.client;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** A parser for etcd's metric of connected peers. */
final class ActivePeers {
    private static final Pattern LINE =
            Pattern.compile("etcd_network_active_peers\\{.*Remote=\"([0-9a-f]{1,16})\".*} (\\S+)");

    /** Earlier builds of turtled write {@code 0.0}. */
    private static final Pattern ZERO = Pattern.compile("0(\\.0)?");

    private ActivePeers() {}

    static Map<Long, Boolean> read(String metrics) {
        var seen = new HashMap<Long, Boolean>();
        metrics.lines()
                .map(LINE::matcher)
                .filter(line -> line.matches())
                .forEach(
                        line ->
                                seen.put(
                                        Long.parseUnsignedLong(line.group(1), 16),
                                        !ZERO.matcher(line.group(2)).matches()));
        return seen;
    }
}

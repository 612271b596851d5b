package turtlelab.node.oracle.random;

import java.util.List;

/**
 * A real etcd and a turtled that run many sequences. Restarting them for each would be too slow, so they are emptied and brought to the same revision instead.
 */
final class Pair {
    private static final String PUT = "key: \"z\"";

    private final Side etcd;
    private final Side turtled;
    private int plays;

    Pair(Side etcd, Side turtled) {
        this.etcd = etcd;
        this.turtled = turtled;
    }

    /** Plays a sequence up to its first difference. */
    Play.Report play(List<Request> sequence) throws Exception {
        var folder = "/play" + ++plays;
        if (sequence.stream().anyMatch(request -> request.door().isV2())) {
            levelV2(folder);
        } else {
            levelV3();
        }
        try (var play = new Play(etcd, turtled, folder)) {
            return play.all(sequence);
        }
    }

    /** Leaves one key, no lease, and no history. */
    private void levelV3() throws Exception {
        for (var side : List.of(etcd, turtled)) {
            for (int lease = 1; lease <= Side.LEASES; lease++) {
                side.call("Lease/LeaseRevoke", "ID: " + lease);
            }
        }
        long level = Math.max(etcd.revision(), turtled.revision()) + 1;
        for (var side : List.of(etcd, turtled)) {
            for (long revision = side.revision(); revision < level; revision++) {
                side.call("KV/Put", PUT);
            }
            side.call("KV/DeleteRange", "key: \"\\000\" range_end: \"\\000\"");
            side.call("KV/Put", PUT);
            side.call("KV/Compact", "physical: true revision: " + side.revision());
        }
    }

    /**
 * Leaves an empty directory with no other history.
 */
    private void levelV2(String folder) throws Exception {
        long level = Math.max(etcd.v2Index(), turtled.v2Index());
        for (var side : List.of(etcd, turtled)) {
            for (long index = side.v2Index(); index < level; index++) {
                side.keys("PUT", "/level");
            }
            side.keys("PUT", folder + "?dir=true");
        }
    }
}

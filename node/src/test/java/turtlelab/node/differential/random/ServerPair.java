package turtlelab.node.differential.random;

import java.util.List;

/**
 * A real etcd and a turtled that run many sequences. Restarting them for each would be too slow, so
 * they are emptied and brought to the same revision instead.
 */
final class ServerPair {
    private static final String PUT = "key: \"z\"";

    private final ComparedServer etcd;
    private final ComparedServer turtled;
    private int plays;

    ServerPair(ComparedServer etcd, ComparedServer turtled) {
        this.etcd = etcd;
        this.turtled = turtled;
    }

    /** Plays a sequence up to its first difference. */
    SequenceRun.Report run(List<RandomRequest> sequence) throws Exception {
        var folder = "/play" + ++plays;
        if (sequence.stream().anyMatch(request -> request.api().isV2())) {
            resetV2(folder);
        } else {
            resetV3();
        }
        try (var run = new SequenceRun(etcd, turtled, folder)) {
            return run.all(sequence);
        }
    }

    /** Leaves one key, no lease, and no history. */
    private void resetV3() throws Exception {
        for (var comparedServer : List.of(etcd, turtled)) {
            for (int lease = 1; lease <= ComparedServer.LEASES; lease++) {
                comparedServer.call("Lease/LeaseRevoke", "ID: " + lease);
            }
        }
        long level = Math.max(etcd.revision(), turtled.revision()) + 1;
        for (var comparedServer : List.of(etcd, turtled)) {
            for (long revision = comparedServer.revision(); revision < level; revision++) {
                comparedServer.call("KV/Put", PUT);
            }
            comparedServer.call("KV/DeleteRange", "key: \"\\000\" range_end: \"\\000\"");
            comparedServer.call("KV/Put", PUT);
            comparedServer.call("KV/Compact", "physical: true revision: " + comparedServer.revision());
        }
    }

    /** Leaves an empty directory with no other history. */
    private void resetV2(String folder) throws Exception {
        long level = Math.max(etcd.v2Index(), turtled.v2Index());
        for (var comparedServer : List.of(etcd, turtled)) {
            for (long index = comparedServer.v2Index(); index < level; index++) {
                comparedServer.keys("PUT", "/level");
            }
            comparedServer.keys("PUT", folder + "?dir=true");
        }
    }
}

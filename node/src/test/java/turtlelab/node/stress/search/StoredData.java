package turtlelab.node.stress.search;

import static turtlelab.common.fixture.Eventually.eventually;

import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import turtlelab.node.base.TimeSource;

/** The steps of a search that store its data, and that let many TTLs and leases expire together. */
record StoredData(SearchPlan plan, V3Client v3, V2Client v2) {
    private static final int WRITERS = 16;
    private static final int LEASES = 300;
    private static final long FIRST_LEASE = 1_000;

    private interface NumberedWrite {
        void send(int number) throws Exception;
    }

    void store() throws Exception {
        // The small keys come first, so that they end up in the same pages as the large values.
        writeInParallel(plan.v2Data().keys(), number -> v2.set(V2Shape.neighbour(number), "1"));
        var value = "v".repeat(plan.v2Data().valueBytes());
        writeInParallel(plan.v2Data().keys(), number -> v2.set(V2Shape.key(number), value));
        v3.store(plan.data(), plan.data().keys());
    }

    /** Writes the v2 keys twice, because the first pass shows how long a TTL must be to outlast the second. */
    void expireTogether() throws Exception {
        int keys = plan.v2Data().keys();
        var start = TimeSource.SYSTEM.now();
        writeInParallel(keys, number -> v2.set(V2Shape.neighbour(number), "1"));
        var due = start.plus(Duration.between(start, TimeSource.SYSTEM.now()).multipliedBy(2))
                .plusSeconds(3);
        LongSupplier ttl =
                () -> Math.max(1, Duration.between(TimeSource.SYSTEM.now(), due).toSeconds());

        writeInParallel(keys, number -> v2.set(V2Shape.neighbour(number) + "?ttl=" + ttl.getAsLong(), "1"));
        writeInParallel(LEASES, number -> v3.putWithLease(FIRST_LEASE + number, ttl.getAsLong()));

        var node = v3.node();
        if (plan.expiry() == SearchPlan.Expiry.PAUSED) {
            node.process().pause();
            eventually("the TTLs have run out", TimeSource.SYSTEM::now, due::isBefore);
            node.process().resume();
        } else if (plan.expiry() == SearchPlan.Expiry.STOPPED) {
            node.process().stop();
            node.process().exitWithin(60);
            eventually("the TTLs have run out", TimeSource.SYSTEM::now, due::isBefore);
            node.restart();
        }
        node.await("the leases have expired", v3::countExpiringKeys, it -> it == 0);
        node.await("the v2 keys have expired", () -> v2.exists(V2Shape.neighbour(keys - 1)), it -> !it);
    }

    private static void writeInParallel(int count, NumberedWrite write) throws Exception {
        var writes = new ArrayList<Callable<Integer>>();
        IntStream.range(0, count)
                .forEach(number -> writes.add(() -> {
                    write.send(number);
                    return number;
                }));
        try (var threads = Executors.newFixedThreadPool(
                WRITERS, Thread.ofVirtual().name("writer").factory())) {
            for (var done : threads.invokeAll(writes)) {
                done.get();
            }
        }
    }
}

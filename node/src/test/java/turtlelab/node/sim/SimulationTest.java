package turtlelab.node.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import turtlelab.common.fixture.ThoroughMode;
import turtlelab.node.sim.check.FaultCoverage;
import turtlelab.node.sim.check.FaultCoverage.Fact;

/**
 * Whole clusters, each under one seed; others: {@code -Dsim.seeds=N -Dsim.first=K}. The hash over
 * all traces is printed, and is the same wherever the same seeds run.
 */
class SimulationTest {
    private static final long FIRST = Long.getLong("sim.first", 1);
    private static final long SEEDS = Long.getLong("sim.seeds", ThoroughMode.times(50, 1000));
    private static final int THREADS = 2;
    private static final int MIN_SEEDS_FOR_COVERAGE = 200;
    private static final Duration TIMEOUT = Duration.ofHours(12);

    private final FaultCoverage faultCoverage = new FaultCoverage();
    private final AtomicLong hashes = new AtomicLong();
    private final List<String> failures = new ArrayList<>();

    @Test
    @Timeout(value = 12, unit = TimeUnit.HOURS) // a thousand seeds can exceed the default limit
    void everySeedKeepsEveryInvariant() throws InterruptedException {
        var next = new AtomicLong(FIRST);
        try (var threads = Executors.newFixedThreadPool(THREADS)) {
            for (int i = 0; i < THREADS; i++) {
                threads.execute(() -> runSeeds(next));
            }
            threads.shutdown();
            assertThat(threads.awaitTermination(TIMEOUT.toHours(), TimeUnit.HOURS))
                    .isTrue();
        }
        System.out.printf("%d seeds from %d, hash %016x: %s%n", SEEDS, FIRST, hashes.get(), faultCoverage);
        assertThat(failures).isEmpty();
        if (SEEDS >= MIN_SEEDS_FOR_COVERAGE) {
            for (var fact : Fact.ofCore()) {
                assertThat(faultCoverage.of(fact)).as("times: %s", fact).isPositive();
            }
        }
    }

    @Test
    void aSeedReplaysBitByBit() {
        var seen = new HashSet<Long>();
        for (long seed = 1; seed <= ThoroughMode.times(3, 10); seed++) {
            var once = SeedRunner.run(seed, NodeBugs.NONE, false).hash();
            assertThat(SeedRunner.run(seed, NodeBugs.NONE, true).hash()).isEqualTo(once);
            assertThat(seen.add(once))
                    .as("seed %d differs from the others", seed)
                    .isTrue();
        }
    }

    private void runSeeds(AtomicLong next) {
        for (long seed; (seed = next.getAndIncrement()) < FIRST + SEEDS; ) {
            var result = SeedRunner.run(seed, NodeBugs.NONE, false);
            hashes.addAndGet(result.hash());
            synchronized (this) {
                faultCoverage.addAll(result.world().coverage());
                if (result.violation() != null) {
                    failures.add(SeedRunner.report(seed));
                }
            }
        }
    }
}

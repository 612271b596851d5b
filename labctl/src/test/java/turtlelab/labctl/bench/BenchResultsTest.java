package turtlelab.labctl.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import turtlelab.labctl.bench.workload.LoadResult;
import turtlelab.labctl.lab.Engine;

class BenchResultsTest {

    private final BenchResults results = new BenchResults();

    @Test
    void aLineShowsTheMedianOfItsRoundsAndItsRatioToTheLastEngine() {
        for (int perSecond : new int[] {300, 1, 200}) {
            results.add("put", Engine.TURTLED, new LoadResult(perSecond, 2_000_000, 9_000_000, 1));
        }
        results.add("put", Engine.ETCD, new LoadResult(100, 4_000_000, 8_000_000, 0));
        assertThat(results.table(200).stream().map(line -> line.replaceAll(" +", " ")))
                .containsExactly(
                        "LOAD ENGINE MEDIAN UNIT P50 ms P99 ms ERRORS RATIO",
                        "put turtled 200 /s 2.00 9.00 3 2.00",
                        "put etcd 100 /s 4.00 8.00 0 1.00");
    }

    @Test
    void theRatioIsToTheEngineThatWasNamedLast() {
        results.add("restart", Engine.ETCD, BenchResults.Unit.MILLISECONDS, 100);
        results.add("restart", Engine.TURTLED, BenchResults.Unit.MILLISECONDS, 400);
        assertThat(results.table(200).stream().map(line -> line.replaceAll(" +", " ")))
                .endsWith("restart etcd 100 ms 0.25", "restart turtled 400 ms 1.00");
    }

    @Test
    void oneElectionInThreeRoundsIsShownAndHasNoRatio() {
        for (int elections : new int[] {0, 1, 0}) {
            results.add("elections", Engine.TURTLED, BenchResults.Unit.TIMES, elections);
            results.add("elections", Engine.ETCD, BenchResults.Unit.TIMES, 0);
        }
        assertThat(results.table(200).stream()
                        .map(line -> line.replaceAll(" +", " ").strip()))
                .endsWith("elections turtled 1 in all", "elections etcd 0 in all");
        assertThat(results.json()).contains("[ 0.0, 1.0, 0.0 ]").doesNotContain("ratio");
    }

    @Test
    void jsonHasTheSameValues() {
        results.add("failover gap", Engine.ETCD, BenchResults.Unit.MILLISECONDS, 1500);
        assertThat(results.json())
                .contains("\"load\" : \"failover gap\"")
                .contains("\"median\" : 1500.0")
                .contains("\"ratio\" : 1.0");
    }
}

package turtlelab.labctl.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.labctl.bench.workload.LoadResult;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.JitSetting;

class BenchResultsTest {

    private static final BenchEngine TURTLED = new BenchEngine(Engine.TURTLED, JitSetting.C1, "turtled");
    private static final BenchEngine ETCD = new BenchEngine(Engine.ETCD, JitSetting.C1, "etcd");

    private final BenchResults results = new BenchResults();

    @Test
    void aLineShowsTheMedianOfItsRoundsAndItsRatioToTheLastEngine() {
        for (int perSecond : new int[] {300, 1, 200}) {
            results.add("put", TURTLED, new LoadResult(perSecond, 2_000_000, 9_000_000, 1));
        }
        results.add("put", ETCD, new LoadResult(100, 4_000_000, 8_000_000, 0));
        assertThat(results.table(200).stream().map(line -> line.replaceAll(" +", " ")))
                .containsExactly(
                        "LOAD ENGINE MEDIAN UNIT P50 ms P99 ms ERRORS RATIO",
                        "put turtled 200 /s 2.00 9.00 3 2.00",
                        "put etcd 100 /s 4.00 8.00 0 1.00");
    }

    @Test
    void theRatioIsToTheEngineThatWasNamedLast() {
        results.add("restart", ETCD, BenchResults.Unit.MILLISECONDS, 100);
        results.add("restart", TURTLED, BenchResults.Unit.MILLISECONDS, 400);
        assertThat(results.table(200).stream().map(line -> line.replaceAll(" +", " ")))
                .endsWith("restart etcd 100 ms 0.25", "restart turtled 400 ms 1.00");
    }

    @Test
    void oneElectionInThreeRoundsIsShownAndHasNoRatio() {
        for (int elections : new int[] {0, 1, 0}) {
            results.add("elections", TURTLED, BenchResults.Unit.TIMES, elections);
            results.add("elections", ETCD, BenchResults.Unit.TIMES, 0);
        }
        assertThat(results.table(200).stream()
                        .map(line -> line.replaceAll(" +", " ").strip()))
                .endsWith("elections turtled 1 in all", "elections etcd 0 in all");
        assertThat(results.json()).contains("[ 0.0, 1.0, 0.0 ]").doesNotContain("ratio");
    }

    @Test
    void jsonHasTheSameValues() {
        results.add("failover gap", ETCD, BenchResults.Unit.MILLISECONDS, 1500);
        assertThat(results.json())
                .contains("\"load\" : \"failover gap\"")
                .contains("\"median\" : 1500.0")
                .contains("\"ratio\" : 1.0");
    }

    @Test
    void turtledIsMeasuredWithBothJitsAndThePlainNameIsTheUsersOwn() {
        var engines = List.of(Engine.TURTLED, Engine.ETCD);
        assertThat(BenchEngine.list(engines, List.of(JitSetting.values()), JitSetting.C1))
                .map(BenchEngine::id)
                .containsExactly("turtled:tiered", "turtled", "etcd");
        assertThat(BenchEngine.list(engines, List.of(JitSetting.C1), JitSetting.TIERED))
                .map(BenchEngine::id)
                .containsExactly("turtled:c1", "etcd");
    }
}

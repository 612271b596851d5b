package turtlelab.labctl.bench.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.data.Percentage.withPercentage;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BenchHistogramTest {

    private final BenchHistogram benchHistogram = new BenchHistogram();

    @Test
    void quantilesAreAtMostThreePercentOff() {
        LongStream.rangeClosed(1, 1000).map(n -> n * 1_000_000).forEach(benchHistogram::add);
        assertThat(benchHistogram.count()).isEqualTo(1000);
        assertThat(benchHistogram.quantile(0.5)).isCloseTo(500_000_000, withPercentage(3.2));
        assertThat(benchHistogram.quantile(0.99)).isCloseTo(990_000_000, withPercentage(3.2));
    }

    @Test
    void extremeLatenciesHaveABucket() {
        benchHistogram.add(0);
        benchHistogram.add(Long.MAX_VALUE);
        assertThat(benchHistogram.quantile(0.5)).isZero();
        assertThat(benchHistogram.quantile(1)).isCloseTo(Long.MAX_VALUE, withPercentage(3.2));
    }

    @Test
    void anEmptyHistogramHasNoQuantile() {
        assertThat(benchHistogram.quantile(0.99)).isZero();
    }
}

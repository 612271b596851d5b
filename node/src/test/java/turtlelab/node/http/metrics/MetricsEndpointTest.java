package turtlelab.node.http.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetricsEndpointTest {
    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final MetricsEndpoint page = new MetricsEndpoint(registry);

    @ParameterizedTest
    @CsvSource({
        "0, 0",
        "1, 1",
        "-1, -1",
        "100, 100",
        "0.25, 0.25",
        "999999, 999999",
        "1000000, 1e+06",
        "2147483648, 2.147483648e+09",
        "0.0001, 0.0001",
        "0.000025, 2.5e-05",
        "1e100, 1e+100",
        "Infinity, +Inf",
        "NaN, NaN"
    })
    void aNumberIsWrittenAsGoWritesIt(double number, String text) throws IOException {
        page.gauge("pond_depth", "At most 2.0", () -> number);
        assertThat(page.scrape(List.of())).contains("At most 2.0\n").endsWith("\npond_depth " + text + "\n");
    }

    @Test
    void bucketBoundsAreReformattedButOtherLabelsAreNot() throws IOException {
        Histogram.builder()
                .name("dive")
                .labelNames("role")
                .classicOnly()
                .classicUpperBounds(0.0001, 1)
                .register(registry)
                .labelValues("3.0")
                .observe(1);
        assertThat(page.scrape(List.of()))
                .contains(
                        "dive_bucket{role=\"3.0\",le=\"0.0001\"} 0\n",
                        "dive_bucket{role=\"3.0\",le=\"1\"} 1\n",
                        "dive_bucket{role=\"3.0\",le=\"+Inf\"} 1\n",
                        "dive_sum{role=\"3.0\"} 1\n");
    }

    @Test
    void aScrapeByNameReturnsOnlyThoseMetrics() throws IOException {
        page.gauge("pond_depth", "Deep", () -> 1);
        page.gauge("pond_width", "Wide", () -> 2);
        page.counter("frogs_total", "Seen", () -> 3);
        assertThat(page.scrape(List.of("pond_depth", "frogs_total")))
                .contains("pond_depth 1", "frogs_total 3")
                .doesNotContain("pond_width");
    }
}

package turtlelab.node.http.metrics;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import turtlelab.node.base.DurationHistogram;

/** The {@code /metrics} endpoint: metrics with etcd's names and help texts, read at scrape time. */
public final class MetricsEndpoint {
    private static final PrometheusTextFormatWriter WRITER = PrometheusTextFormatWriter.builder()
            .setIncludeCreatedTimestamps(false)
            .build();

    /** Counters whose etcd names lack the {@code _total} suffix that the library adds. */
    private static final Pattern UNSUFFIXED =
            Pattern.compile("\\b(etcd_server_(?:health_success|health_failures|learner_promote_successes))_total\\b");

    private final PrometheusRegistry registry;

    /** Exposes everything in the registry. */
    public MetricsEndpoint(PrometheusRegistry registry) {
        this.registry = registry;
    }

    /** Registers a gauge. */
    public void gauge(String name, String help, DoubleSupplier value) {
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .callback(page -> page.call(value.getAsDouble()))
                .register(registry);
    }

    /** Registers a counter. */
    public void counter(String name, String help, DoubleSupplier value) {
        counters(name, help, page -> page.call(value.getAsDouble()));
    }

    /** Registers a counter with labels. */
    public void counters(String name, String help, Consumer<CounterWithCallback.Callback> values, String... labels) {
        CounterWithCallback.builder()
                .name(name)
                .help(help)
                .labelNames(labels)
                .callback(values)
                .register(registry);
    }

    /** Registers an info metric: a gauge of 1 with the text as its label. */
    public void info(String name, String help, String label, Supplier<String> info) {
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .labelNames(label)
                .callback(page -> page.call(1, info.get()))
                .register(registry);
    }

    /** Registers a histogram. */
    public void histogram(String name, String help, DurationHistogram histogram) {
        histogram(name, help, () -> histogram);
    }

    /** Registers a histogram that is replaced together with the state. */
    public void histogram(String name, String help, Supplier<DurationHistogram> counted) {
        registry.register(new Collector() {
            @Override
            public HistogramSnapshot collect() {
                var histogram = counted.get();
                var buckets = ClassicHistogramBuckets.of(histogram.bounds(), histogram.counts());
                return HistogramSnapshot.builder()
                        .name(name)
                        .help(help)
                        .dataPoint(HistogramSnapshot.HistogramDataPointSnapshot.builder()
                                .classicHistogramBuckets(buckets)
                                .sum(histogram.seconds())
                                .build())
                        .build();
            }
        });
    }

    /** Renders the named metrics in the Prometheus text format; all if the list is empty. */
    public String scrape(List<String> names) throws IOException {
        var page = new ByteArrayOutputStream();
        Predicate<String> isWanted = it -> names.isEmpty() || names.contains(it) || names.contains(it + "_total");
        WRITER.write(page, registry.scrape(isWanted));
        return GoNumbers.reformat(
                UNSUFFIXED.matcher(page.toString(StandardCharsets.UTF_8)).replaceAll("$1"));
    }
}

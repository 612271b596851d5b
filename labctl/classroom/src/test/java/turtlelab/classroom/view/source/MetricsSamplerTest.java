package turtlelab.classroom.view.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import turtlelab.classroom.event.LabEvent;

class MetricsSamplerTest {
    private final MetricsSampler sampler = new MetricsSampler("t1");

    private Optional<LabEvent> scrape(int seconds, int count) {
        return sampler.sample("""
                etcd_disk_wal_fsync_duration_seconds_sum %d
                etcd_disk_wal_fsync_duration_seconds_count %d
                etcd_server_leader_changes_seen_total 2
                etcd_mvcc_db_total_size_in_bytes 2.048e+06
                """.formatted(seconds, count));
    }

    private static LabEvent sample(Optional<Double> millis) {
        return new LabEvent.Metrics("t1", millis, 2, 2_048_000);
    }

    @Test
    void fsyncTimeIsTheMeanSinceTheLastScrapeOrRestart() {
        assertThat(scrape(1, 1000)).contains(sample(Optional.of(1.0)));
        assertThat(scrape(2, 1002)).contains(sample(Optional.of(500.0)));
        assertThat(scrape(2, 1002)).contains(sample(Optional.empty()));
        assertThat(scrape(1, 10)).contains(sample(Optional.of(100.0)));
    }

    @Test
    void anErrorPageIsNoSample() {
        assertThat(sampler.sample("404 page not found")).isEmpty();
    }
}

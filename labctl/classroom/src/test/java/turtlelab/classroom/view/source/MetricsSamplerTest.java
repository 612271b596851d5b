package turtlelab.classroom.view.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import turtlelab.classroom.event.LabEvent;
import turtlelab.common.client.NodeStatus;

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
    void theFiguresOfANodeWithoutAResponseAreUnknown() {
        var full = Optional.of(new NodeStatus(1, 1, 2, 9, 9, 5, false, "3.5.30", false, true, 7));
        var text = """
                etcd_mvcc_db_total_size_in_bytes 4e+06
                etcd_mvcc_db_total_size_in_use_in_bytes 1000
                etcd_server_quota_backend_bytes 3e+06
                """;
        var none = Optional.<Long>empty();

        assertThat(sampler.toFigures(text, full, false, none))
                .isEqualTo(new LabEvent.Figures(
                        "t1",
                        Optional.of(4_000_000L),
                        Optional.of(1000L),
                        Optional.of(3_000_000L),
                        Optional.of("NOSPACE"),
                        false,
                        none));
        assertThat(sampler.toFigures("", full, true, Optional.of(5L)))
                .isEqualTo(new LabEvent.Figures("t1", none, none, none, Optional.empty(), true, Optional.of(5L)));
    }

    @Test
    void anErrorPageIsNoSample() {
        assertThat(sampler.sample("404 page not found")).isEmpty();
    }
}

package turtlelab.node.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.node.replica.ManualNodeTime;
import turtlelab.node.state.lease.Lease;
import turtlelab.node.state.lease.LeaseStore;
import turtlelab.node.storage.Storage;

class LeaseDeadlinesTest {
    private static final Duration TICK = Duration.ofMillis(100);

    private final LeaseStore leases = new LeaseStore(Storage.inMemory().table("leases"), _ -> {});
    private final ManualNodeTime time = new ManualNodeTime();
    private final LeaseDeadlines leaseDeadlines = new LeaseDeadlines(time);

    @Test
    void aDueLeaseIsReturnedAgainUntilItIsRevoked() {
        leases.grant(1, 5);
        leaseDeadlines.track(leases);
        time.advance(Duration.ofSeconds(6));
        assertThat(leaseDeadlines.due(10)).containsExactly(1L);
        assertThat(leaseDeadlines.due(10)).isEmpty();
        time.advance(TICK);
        assertThat(leaseDeadlines.due(10)).containsExactly(1L);
        leases.revoke(1, _ -> {});
        time.advance(TICK);
        assertThat(leaseDeadlines.due(10)).isEmpty();
    }

    @Test
    void theEarliestDeadlineIsReturnedFirst() {
        leases.grant(1, 9);
        leases.grant(2, 5);
        leases.grant(3, 7);
        leaseDeadlines.track(leases);
        time.advance(Duration.ofSeconds(4));
        leaseDeadlines.renew(lease(2));
        time.advance(Duration.ofSeconds(60));
        assertThat(leaseDeadlines.due(2)).containsExactly(3L, 2L);
        assertThat(leaseDeadlines.due(2)).containsExactly(1L);
    }

    @Test
    void anIdThatIsGrantedAgainStartsAgain() {
        leases.grant(1, 5);
        leaseDeadlines.track(leases);
        time.advance(Duration.ofSeconds(4));
        leases.revoke(1, _ -> {});
        leases.grant(1, 5);
        leaseDeadlines.track(leases);
        time.advance(Duration.ofSeconds(4));
        assertThat(leaseDeadlines.due(10)).isEmpty();
        assertThat(leaseDeadlines.remaining(lease(1))).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void leasesOfAReplacedStateAreTrackedFromScratch() {
        leases.grant(1, 5);
        leaseDeadlines.track(leases);
        var image = new LeaseStore(Storage.inMemory().table("leases"), _ -> {});
        image.grant(2, 5);
        leaseDeadlines.track(image);
        time.advance(Duration.ofSeconds(6));
        assertThat(leaseDeadlines.due(10)).containsExactly(2L);
    }

    @Test
    void leasesRevokedEarlyAreDropped() {
        for (int id = 1; id <= 10_000; id++) {
            leases.grant(id, LeaseStore.MAX_TTL_SECONDS);
            leaseDeadlines.track(leases);
            leases.revoke(id, _ -> {});
        }
        assertThat(leaseDeadlines.size()).isLessThan(2_000);
    }

    @Test
    void aHundredThousandLeasesExpireInDeadlineOrder() {
        for (int id = 1; id <= 100_000; id++) {
            leases.grant(id, 2 + id % 50);
        }
        leaseDeadlines.track(leases);
        time.advance(Duration.ofSeconds(100));
        List<Long> due = leaseDeadlines.due(100_000);
        assertThat(due).hasSize(100_000);
        assertThat(due).isSortedAccordingTo((one, two) -> Long.compare(one % 50, two % 50));
    }

    private Lease lease(long id) {
        return leases.find(id);
    }
}

package turtlelab.labctl.dns.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.RecordingClock;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.dns.NodeRecords;
import turtlelab.labctl.lab.Ports;

class CloudDnsProviderTest {

    private final FakeCloudDns fake = new FakeCloudDns();
    private final NodeRecords records = new NodeRecords("lab.test", Ports.STANDARD, 5);

    @AfterEach
    void close() {
        fake.close();
    }

    private CloudDnsProvider cloud() {
        return CloudDnsProvider.open(fake.account("secret"), "lab.test", new RecordingClock());
    }

    @Test
    void publishingIsIdempotent() {
        cloud().add(records.of("n1", "127.0.0.2"));
        cloud().add(records.of("n1", "127.0.0.2"));
        assertThat(fake.records).hasSize(3);
        assertThat(fake.records.values().toString())
                .contains("\"ttl\":1", "\"name\":\"_etcd-server._tcp.lab.test\"")
                .doesNotContain("\"service\"", "\"proto\"")
                .contains("\"port\":2380", "\"target\":\"n1.lab.test\"");
        assertThat(cloud().records()).containsExactlyElementsOf(records.of("n1", "127.0.0.2"));
    }

    @Test
    void aChangedTtlIsUpdatedInPlace() {
        cloud().add(new NodeRecords("lab.test", Ports.STANDARD, 300).of("n1", "127.0.0.2"));
        cloud().add(new NodeRecords("lab.test", Ports.STANDARD, 600).of("n1", "127.0.0.2"));
        assertThat(fake.records).containsOnlyKeys("r1", "r2", "r3");
        assertThat(fake.records.values()).allMatch(it -> it.path("ttl").asLong() == 600);
    }

    /** Deleting the first record with that name would delete another node's. */
    @Test
    void onlyTheNodesOwnRecordsAreRemoved() {
        cloud().add(records.of("n1", "127.0.0.2"));
        cloud().add(records.of("n2", "127.0.0.3"));
        cloud().remove(records.of("n2", "127.0.0.3"));
        cloud().remove(records.of("n2", "127.0.0.3"));
        assertThat(cloud().records()).containsExactlyElementsOf(records.of("n1", "127.0.0.2"));
        assertThat(fake.bodyWithoutNeed).isFalse();
    }

    @Test
    void aRateLimitedRequestIsRetried() {
        var cloud = cloud();
        fake.tooMany = 3;
        cloud.add(records.of("n1", "127.0.0.2"));
        assertThat(fake.records).hasSize(3);
    }

    @Test
    void anUnreachableApiIsReportedWithTheReason() {
        var account = fake.account("secret");
        fake.close();
        assertThatThrownBy(() -> CloudDnsProvider.open(account, "lab.test", new RecordingClock()))
                .hasMessageContaining("cannot be reached")
                .hasMessageNotContaining("null");
    }

    @Test
    void aRejectionIncludesTheApiError() {
        assertThatThrownBy(
                        () ->
                                CloudDnsProvider.open(
                                        fake.account("wrong"), "lab.test", new RecordingClock()))
                .isInstanceOf(LabException.class)
                .hasMessageContaining("who are you")
                .hasMessageNotContaining("wrong");
        assertThatThrownBy(
                        () ->
                                CloudDnsProvider.open(
                                        fake.account("secret"), "other.test", new RecordingClock()))
                .hasMessageContaining("has no zone 'other.test'");
    }

    @Test
    void aShortRetryAfterIsAwaitedAndALongOneIsReported() {
        var time = new RecordingClock();
        var cloud = CloudDnsProvider.open(fake.account("secret"), "lab.test", time);
        fake.tooMany = 1;
        fake.retryAfter = "17";
        assertThat(cloud.records()).isEmpty();
        assertThat(time.pauses).containsExactly(Duration.ofSeconds(17));
        fake.tooMany = 1;
        fake.retryAfter = "300";
        assertThatThrownBy(cloud::records).hasMessageEndingWith("repeat the command in 300 s");
    }
}

package turtlelab.labctl.dns.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.common.base.RecordingClock;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.dns.NodeRecords;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.lab.Ports;

class CloudDnsProviderTest {

    @TempDir
    Path folder;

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
        assertThatThrownBy(() -> CloudDnsProvider.open(fake.account("wrong"), "lab.test", new RecordingClock()))
                .isInstanceOf(LabException.class)
                .hasMessageContaining("who are you")
                .hasMessageNotContaining("wrong");
        assertThatThrownBy(() -> CloudDnsProvider.open(fake.account("secret"), "other.test", new RecordingClock()))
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

    private LabctlRun addWith(Map<String, String> variables) {
        var args = "dns add n1 127.0.0.2 --provider cloudflare --api " + fake.url();
        return LabctlRun.labctl(folder, new RecordingDriver(), variables, args.split(" ", -1));
    }

    @Test
    void aScopedTokenIsSentAsBearerInsteadOfTheGlobalKey() {
        var run = addWith(Map.of("LABCTL_DNS_TOKEN", "scoped\n", "LABCTL_DNS_KEY", "old"));
        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(fake.records).hasSize(3);
    }

    @Test
    void theGlobalKeyStillWorks() {
        var run = addWith(Map.of("LABCTL_DNS_EMAIL", "a@b.test", "LABCTL_DNS_KEY", "secret"));
        assertThat(run.exitCode()).as(run.err()).isZero();
    }

    @Test
    void aTokenThatNoHeaderCanCarryIsRefusedWithoutBeingPrinted() {
        var run = addWith(Map.of("LABCTL_DNS_TOKEN", "hunter\n2"));
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("LABCTL_DNS_TOKEN").doesNotContain("hunter");
    }

    @Test
    void aDomainBelowItsZoneSeesOnlyItsOwnRecords() {
        cloud().add(records.of("www", "127.0.0.9"));
        cloud().add(new NodeRecords("xa.b.lab.test", Ports.STANDARD, 5).of("n1", "127.0.0.8"));
        var own = new NodeRecords("a.b.lab.test", Ports.STANDARD, 5).of("n1", "127.0.0.2");
        var below = CloudDnsProvider.open(fake.account("secret"), "a.b.Lab.test", new RecordingClock());
        below.add(own);
        assertThat(below.records()).containsExactlyElementsOf(own);
    }

    @ParameterizedTest
    @CsvSource({"GET, 2, 0", "POST, 2, 0", "POST, 0, 3", "POST, 1, 1"})
    void aServerErrorIsRetriedWithoutDuplicatingARecord(String method, int before, int after) {
        fake.acceptsDuplicates = true;
        fake.failingMethod = method;
        fake.failuresBefore = before;
        fake.failuresAfter = after;
        cloud().add(records.of("n1", "127.0.0.2"));
        assertThat(cloud().records()).containsExactlyElementsOf(records.of("n1", "127.0.0.2"));
    }

    @Test
    void aRecordThatWasCreatedButIsNotListedYetCountsAsAdded() {
        fake.failingMethod = "POST";
        fake.failuresAfter = 1;
        fake.staleListings = 1;
        cloud().add(records.of("n1", "127.0.0.2"));
        assertThat(fake.records).hasSize(3);
    }

    @Test
    void aDeletionWhoseResponseFailedCountsAsDone() {
        cloud().add(records.of("n1", "127.0.0.2"));
        fake.failingMethod = "DELETE";
        fake.failuresAfter = 2;
        cloud().remove(records.of("n1", "127.0.0.2"));
        assertThat(fake.records).isEmpty();
    }

    @Test
    void aLastingServerErrorIsReportedWithItsStatus() {
        fake.failingMethod = "GET";
        fake.failuresBefore = 99;
        assertThatThrownBy(this::cloud).hasMessageContaining("status 502");
    }
}

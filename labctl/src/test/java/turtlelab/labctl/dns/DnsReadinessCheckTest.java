package turtlelab.labctl.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.RecordingClock;
import turtlelab.common.discovery.dns.Dns;
import turtlelab.common.discovery.dns.SrvTarget;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.dns.DnsReadinessCheck.Observer;
import turtlelab.labctl.dns.DnsReadinessCheck.Polling;

/** Tests waiting for DNS, with a fake clock that advances only during waits. */
class DnsReadinessCheckTest {
    private static final Duration TTL = Duration.ofSeconds(5);
    private static final Polling TIMEOUT = new Polling(Duration.ofMinutes(10), TTL);

    private static final String FIX =
            "%n  `labctl dns records` shows them, `labctl dns rm NODE` removes one".formatted();

    private final RecordingClock time = new RecordingClock();
    private final List<String> told = new ArrayList<>();

    /** An observer that sees the second node only after this delay. */
    private Observer observer(String name, Duration late) {
        return new Observer(name, new Dns() {
            @Override
            public List<SrvTarget> targets(String service, String domain) {
                var one = new SrvTarget(0, 0, 2380, "n1.lab.test");
                var two = new SrvTarget(0, 0, 2380, "n2.lab.test");
                return time.nanos() < late.toNanos() ? List.of(one) : List.of(one, two);
            }

            @Override
            public Optional<Duration> negativeTtl(String domain) {
                return Optional.empty();
            }

            @Override
            public List<String> addresses(String host) {
                return List.of("127.0.0.2");
            }
        });
    }

    private void await(Observer... observers) throws InterruptedException {
        new DnsReadinessCheck("lab.test", 2, time).run(List.of(observers), TIMEOUT, told::add);
    }

    @Test
    void aChangeIsSeenWithinOneTtl() throws InterruptedException {
        for (int millis = 30_000; millis < 40_000; millis += 700) {
            var late = Duration.ofMillis(time.nanos() / 1_000_000 + millis);
            await(observer("n1", late));
            assertThat(Duration.ofNanos(time.nanos()).minus(late)).isBetween(Duration.ZERO, TTL);
        }
    }

    @Test
    void theSlowestObserverIsAwaitedAndItsProblemIsReportedOnce() throws InterruptedException {
        await(observer("n1", Duration.ZERO), observer("n2", Duration.ofSeconds(20)));
        assertThat(Duration.ofNanos(time.nanos())).isEqualTo(Duration.ofSeconds(20));
        assertThat(told)
                .containsExactly(
                        "n2 sees 1 of 2 targets of _etcd-server._tcp.lab.test (n1.lab.test)",
                        "n2 sees 1 of 2 targets of _etcd-client._tcp.lab.test (n1.lab.test)");
    }

    @Test
    void aProblemOfAllObserversIsReportedOnce() throws InterruptedException {
        var late = Duration.ofSeconds(20);
        await(observer("n1", late), observer("n2", late), observer("n3", Duration.ZERO));
        assertThat(told)
                .containsExactly(
                        "n1, n2 see 1 of 2 targets of _etcd-server._tcp.lab.test (n1.lab.test)",
                        "n1, n2 see 1 of 2 targets of _etcd-client._tcp.lab.test (n1.lab.test)");
    }

    @Test
    void staleRecordsAreReportedWithTheFix() {
        var one = new DnsReadinessCheck("lab.test", 1, time);
        assertThat(one.missing(observer("n1", Duration.ZERO)))
                .containsExactly(
                        "n1 sees 2 of 1 targets of _etcd-server._tcp.lab.test%s".formatted(FIX),
                        "n1 sees 2 of 1 targets of _etcd-client._tcp.lab.test%s".formatted(FIX));
    }

    /** As {@code labctl dns-cluster create} names its nodes. */
    @Test
    void messagesFitATerminal() throws InterruptedException {
        var late = Duration.ofSeconds(20);
        var name = "etcd-0123456789abcdef0123456789abcde";
        await(observer(name + 1, late), observer(name + 2, late), observer(name + 3, late));
        await(observer(name + 1, late.multipliedBy(3)), observer(name + 2, Duration.ZERO));
        assertThat(told)
                .allSatisfy(it -> assertThat(it).hasSizeLessThan(80))
                .contains("3 nodes see 1 of 2 targets of _etcd-server._tcp.lab.test (n1.lab.test)")
                .anyMatch(it -> it.startsWith("etcd-0123456… sees 1 of 2 targets"));
    }

    @Test
    void aTimeoutReportsWhatIsMissing() {
        assertThatThrownBy(() -> await(observer("n1", Duration.ofDays(1))))
                .isInstanceOf(LabException.class)
                .hasMessageContaining("DNS is not ready after 600 s")
                .hasMessageContaining("n1 sees 1 of 2 targets");
    }
}

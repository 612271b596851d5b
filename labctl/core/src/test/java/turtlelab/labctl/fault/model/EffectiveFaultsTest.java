package turtlelab.labctl.fault.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import turtlelab.labctl.fault.relay.LinkFaults;
import turtlelab.labctl.fault.relay.RelayLink;

class EffectiveFaultsTest {
    private static final List<String> NODES = List.of("a", "b", "c");
    private static final RelayLink A_B = new RelayLink("a", "b");

    private static EffectiveFaults at(long now, String... faults) {
        return new EffectiveFaults(
                Stream.of(faults)
                        .map(it -> new TargetResolver(NODES).fault(FaultSpec.parse(it), 1, 0))
                        .toList(),
                now);
    }

    @Test
    void delaysAddUpLossesMultiplyAndTheLowestBandwidthApplies() {
        assertThat(at(0, "delay a 10ms", "delay b 5ms", "loss a 50%", "loss b 50%", "bandwidth a 2k", "bandwidth b 1m")
                        .linkFaults())
                .containsEntry(A_B, new LinkFaults(false, Duration.ofMillis(15), Duration.ZERO, 0.75, 2048));
    }

    @Test
    void aLinkStaysCutUntilItsLastFaultIsOver() {
        assertThat(at(1000, "isolate a for 1s", "isolate b for 2s").linkFaults())
                .containsEntry(A_B, LinkFaults.CUT)
                .doesNotContainKey(new RelayLink("a", "c"));
    }

    @Test
    void aFlappingLinkIsCutInEverySecondPeriod() {
        assertThat(Stream.of(0, 1000, 2000)
                        .map(now -> at(now, "flap a every 1s").linkFaults().get(A_B)))
                .containsExactly(LinkFaults.CUT, LinkFaults.NONE, LinkFaults.CUT);
    }

    @Test
    void faultsThatEachLeaveAQuorumMayBreakItTogether() {
        assertThat(at(0, "bridge").largestGroup(NODES)).isEqualTo(3);
        assertThat(at(0, "kill a", "isolate a").largestGroup(NODES)).isEqualTo(2);
        assertThat(at(0, "kill a", "isolate b one-way in").largestGroup(NODES)).isEqualTo(1);
    }

    @Test
    void aNodeWithAMemoryLimitOrAStalledDiskDoesNotCountTowardTheQuorum() {
        assertThat(at(0, "memory-limit a,b").largestGroup(NODES)).isEqualTo(1);
        assertThat(at(0, "disk-slow a,b 7s").largestGroup(NODES)).isEqualTo(1);
        assertThat(at(0, "disk-slow a,b 1500ms").largestGroup(NODES)).isEqualTo(3);
    }

    @Test
    void theLowestMemoryLimitApplies() {
        var faults = at(0, "memory-limit a,b 1G", "memory-limit a");
        assertThat(NODES.stream().map(faults::memoryLimit))
                .containsExactly(Optional.of(200L << 20), Optional.of(1L << 30), Optional.empty());
    }
}

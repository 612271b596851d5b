package turtlelab.labctl.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import turtlelab.labctl.fixture.FakeLabFixture;
import turtlelab.labctl.lab.OperationReader;
import turtlelab.labctl.lab.RestartPlan;
import turtlelab.labctl.lab.SignalRecord;

/** Tests what another process can learn of the operations on a lab. */
class OperationLogTest extends FakeLabFixture {
    private static List<String> describe(List<OperationReader.Event> events) {
        return events.stream()
                .map(it -> it instanceof OperationReader.Event.Begun(var _, var words) ? words : "end")
                .toList();
    }

    @Test
    void eachOperationIsLoggedOnceWithoutItsParts() throws Exception {
        up(3);
        provider.stop(nodes(1));
        var reader = new OperationReader(lab.folder());
        provider.start(nodes(1));
        provider.restart(nodes(2, 3), new RestartPlan(Optional.empty(), false, false));
        provider.node(node(3)).kill();
        provider.replace(nodes(3));
        assertThat(describe(reader.poll()))
                .containsExactly(
                        "start turtle1",
                        "end",
                        "restart turtle2 turtle3",
                        "end",
                        "kill turtle3",
                        "end",
                        "replace turtle3",
                        "end");
        assertThat(reader.poll()).isEmpty();
    }

    @Test
    void onlyAProcessThatLabctlHasSignalledCountsAsEndedByIt() throws Exception {
        up(1);
        var signals = new SignalRecord(lab.folder(), node(1));
        long first = lab.process(node(1)).orElseThrow().pid();
        provider.restart(all(), new RestartPlan(Optional.empty(), false, false));
        long second = lab.process(node(1)).orElseThrow().pid();
        assertThat(List.of(signals.hasEnded(first), signals.hasEnded(second), signals.isLeftRunning()))
                .containsExactly(true, false, true);
    }

    @Test
    void anOperationEndsWithItsProcess() throws Exception {
        up(1);
        var reader = new OperationReader(lab.folder());
        Files.writeString(
                lab.folder().path().resolve("kept/operations"),
                "begin 999999999 1 add\nbegin 1",
                StandardOpenOption.APPEND);
        assertThat(describe(reader.poll())).containsExactly("add", "end");
    }
}

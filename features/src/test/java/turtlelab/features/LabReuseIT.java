package turtlelab.features;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import turtlelab.features.fixture.MavenRunHooks;
import turtlelab.features.lab.ScenarioLabHolder;
import turtlelab.labctl.fault.model.FaultSpec;

/** A scenario must not depend on the one that used its lab before. */
class LabReuseIT {

    @Test
    void aLabIsReusedUntilAFaultHasReplacedAMember() throws InterruptedException {
        MavenRunHooks.installSettings();
        var holder = new ScenarioLabHolder();
        try {
            holder.provide(3);
            var first = holder.lab();
            long pid =
                    first.live().process(first.turtle("turtle1")).orElseThrow().pid();
            assertThat(ProcessHandle.of(pid).orElseThrow().info().commandLine())
                    .as("a scenario's lab is short-lived")
                    .hasValueSatisfying(it -> assertThat(it).contains("TieredStopAtLevel=1"));
            holder.provide(3);
            assertThat(holder.lab()).isSameAs(first);

            first.inject(FaultSpec.parse("wipe turtle3"));
            holder.provide(3);
            assertThat(holder.lab()).isNotSameAs(first);
        } finally {
            holder.clear();
        }
    }
}

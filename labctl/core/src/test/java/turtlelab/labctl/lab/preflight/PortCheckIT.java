package turtlelab.labctl.lab.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.Clock;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.labctl.lab.Ports;

class PortCheckIT {
    private static final int PROCESSES = 100;

    /** A diagnosis checks the ports of one node while it runs commands for another. */
    @Test
    void aFreePortIsFreeWhileAnotherThreadStartsProcesses() throws Exception {
        var check = new PortCheck("turtle1", TestNetwork.allocate().address(1), Ports.STANDARD.client(), Clock.SYSTEM);
        var starts = new FutureTask<>(() -> {
            for (int i = 0; i < PROCESSES; i++) {
                new ProcessBuilder("true").start().waitFor();
            }
            return PROCESSES;
        });
        Thread.ofPlatform().name("process-starter").start(starts);

        var findings = new TreeSet<String>();
        do {
            findings.add(check.check("").what());
        } while (!starts.isDone());

        assertThat(starts.get()).isEqualTo(PROCESSES);
        assertThat(findings).singleElement().asString().endsWith(" is free");
    }
}

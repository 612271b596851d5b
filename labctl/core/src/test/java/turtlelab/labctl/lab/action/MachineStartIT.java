package turtlelab.labctl.lab.action;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.labctl.fixture.FakeMachineDriver;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.render.ProgressReporter;

/** Tests of the message for a daemon that exits after its unit has started. */
class MachineStartIT {

    @TempDir
    Path folder;

    private AbstractThrowableAssert<?, ? extends Throwable> failure(String what, String text) throws IOException {
        var driver = new FakeMachineDriver(folder);
        driver.answer("turtle1", what, text);
        var lab = new LiveLab(
                TestLabs.threeTurtles(TestNetwork.allocate()).withNodes(1).withEngine(Engine.TURTLED),
                new LabFolder(folder.resolve(".lab")),
                driver,
                TestLabs.surroundings(folder));
        var start = new StartAction(lab, ProgressReporter.silent(), Duration.ofSeconds(5));
        return assertThatThrownBy(() -> start.run(lab.spec().nodes()));
    }

    @Test
    void causeAndFixComeFirst() throws IOException {
        var diagnosis = """
                journal of turtled:
                  turtled.service: Failed with result 'oom-kill'.
                fix: the machine ran out of memory: give it more
                """;
        failure("diagnosis", diagnosis).hasMessage("""
                        turtle1 died right after its start: the machine ran out of memory
                          fix: give it more
                          journal of turtled:
                            turtled.service: Failed with result 'oom-kill'.\
                        """);
    }

    @Test
    void anUnknownCauseShowsTheEvidence() throws IOException {
        failure("diagnosis", "SELinux denials:\n  avc:  denied  { read }\n")
                .hasMessageStartingWith("turtle1 died right after its start")
                .hasMessageContaining("labctl doctor")
                .hasMessageContaining("avc:  denied");
    }

    @Test
    void withoutADiagnosisTheLogIsShown() throws IOException {
        failure("journal", "last words\n").hasMessageContaining("last words");
    }
}

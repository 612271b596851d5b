package turtlelab.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.features.fixture.CommandLineLab;

/** Tests the trace of a command, and the way of a server's log into a report. */
class DebugIT {
    @TempDir
    Path folder;

    @Test
    void theTraceShowsCommandsRequestsAndCausesWithoutSecrets() throws Exception {
        try (var lab = new CommandLineLab(folder)) {
            assertThat(lab.run("status").output()).doesNotContain("debug", "LabException");
            assertThat(lab.run("status --debug").output()).contains("LabException: no lab exists", " at turtlelab.");
            assertThat(lab.succeed("--debug up 1"))
                    .containsPattern("debug +[0-9.]+ run .*turtled")
                    .contains("POST " + lab.clientUrl(1) + "/v3/maintenance/status -> 200");

            lab.export("LABCTL_DEBUG", "1");
            assertThat(lab.script("labctl ctl user add root:sesame; labctl exec turtle1 -- true --user root:sesame"))
                    .contains("Auth/UserAdd -> OK", "run true")
                    .doesNotContain("sesame");
        }
    }

    @Test
    void aReportHasTheLogOfTheRoom() throws Exception {
        var lab = new CommandLineLab(folder);

        assertThat(lab.script(
                        "mkdir .lab-logs; echo 'seat 3 failed' >.lab-logs/room.log; cat $(labctl doctor --report)"))
                .contains("seat 3 failed");
    }
}

package turtlelab.system.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.Json;
import turtlelab.features.fixture.CommandLineLab;

/** Tests that ordinary events do not change the verdict of a check. */
@Tag("extended")
class FairCheckIT {
    @TempDir
    Path folder;

    @Test
    void aStallOfTheWholeHostIsNoViolation() throws Exception {
        try (var lab = new CommandLineLab(folder)) {
            lab.succeed("up");
            var pids = String.join(" ", Json.read(lab.succeed("status --json")).findValuesAsText("pid"));
            var check = lab.start("check --for 15s --history stalled.jsonl");
            lab.awaitOutput("operations so far");
            var stall = "kill -STOP %1$s; sleep 25; kill -CONT %1$s".formatted(check.pid() + " " + pids);
            assertThat(lab.startScript(stall, "stall.log").waitFor()).isZero();

            var result = lab.finish(check);
            assertThat(result.output()).contains("This host stalled", "Verdict: kept");
            assertThat(lab.succeed("check stalled.jsonl")).contains("Verdict: kept");
        }
    }

    @Test
    void anEvenSizeARemovedMemberAndAuthenticationAreChecked() throws Exception {
        try (var lab = new CommandLineLab(folder)) {
            lab.script("labctl up; labctl add");
            assertThat(lab.succeed("fault script random --show --for 30m")).doesNotContain("halves");
            assertThat(lab.run("check --for 8s --faults random --seed 3").output())
                    .contains("A lab of 4", "healed: ")
                    .doesNotContain("aborted");

            var id = Json.read(lab.succeed("status turtle2 --json")).at("/0/id").asText();
            eventually(
                    "the member is removed",
                    () -> lab.run("ctl member remove " + id),
                    it -> it.exitCode() == 0 || it.output().contains("not found"));
            eventually(
                    "the node has noticed",
                    () -> lab.run("status"),
                    it -> it.exitCode() == 0 && it.output().contains("removed"));
            assertThat(lab.succeed("check --for 2s")).contains("A lab of 3");
            lab.succeed("doctor");

            lab.script("labctl ctl user add root:secret; labctl ctl auth enable");
            assertThat(lab.run("check --for 2s").output()).contains("export ETCDCTL_USER");
            lab.export("ETCDCTL_USER", "root:secret");
            assertThat(lab.succeed("check --for 2s")).contains("Verdict: kept");
        }
    }
}

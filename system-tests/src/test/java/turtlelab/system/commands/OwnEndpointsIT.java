package turtlelab.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.Json;
import turtlelab.common.fixture.BuiltPrograms;
import turtlelab.drivers.api.HostPorts;
import turtlelab.features.fixture.CommandLineLab;

/** Tests that labctl tells its own nodes from other programs at their addresses. */
class OwnEndpointsIT {
    @TempDir
    Path folder;

    @Test
    void noCommandReachesAnotherLabOnTheSameAddresses(@TempDir Path otherFolder) throws Exception {
        try (var lab = new CommandLineLab(folder);
                var other = new CommandLineLab(otherFolder)) {
            Files.copy(
                    folder.resolve("lab.yaml"), otherFolder.resolve("lab.yaml"), StandardCopyOption.REPLACE_EXISTING);
            lab.script("labctl up 1; labctl stop");
            assertThat(lab.run("status").output()).containsPattern("fix: run `.*labctl up`");
            assertThat(lab.run("what-if kill turtle1").output())
                    .contains("labctl up")
                    .doesNotContain("PASSWORD");
            other.script("labctl up 1; labctl ctl put mine v");

            for (var command : List.of(
                    "check --for 1s --workload keys,compaction",
                    "ctl put mine overwritten",
                    "auto size 3",
                    "env",
                    "what-if add",
                    "add",
                    "status")) {
                var result = lab.run(command);
                assertThat(result.exitCode())
                        .as("%s%n%s", command, result.output())
                        .isNotZero();
                assertThat(result.output()).as(command).contains("another program answers", otherFolder.toString());
            }
            assertThat(lab.succeed("labs")).contains("0 of 1");

            var stored = Json.read(lab.succeed("ctl --endpoints %s get mine -w json".formatted(lab.clientUrl(1))));
            assertThat(stored.at("/header/revision").asInt()).isEqualTo(2);
        }
    }

    @Test
    void aNodeThatWasStartedByHandOnTheLabsDataIsTheLabs() throws Exception {
        try (var lab = new CommandLineLab(folder)) {
            lab.script("labctl up 1; labctl stop; labctl config turtle1 --format yaml >node.yaml");
            var node = lab.startScript(
                    "exec '%s' --config-file node.yaml".formatted(BuiltPrograms.program("node/bin/turtled")),
                    "node.log");
            try {
                eventually("the node is healthy", () -> lab.run("status"), it -> it.exitCode() == 0);
                assertThat(lab.output()).contains(" " + node.pid() + " ");
                lab.script("labctl ctl put a b; labctl doctor; labctl up");

                assertThat(lab.succeed("stop")).contains("started by hand");
                assertThat(lab.run("kill turtle1").exitCode()).isEqualTo(2);
                assertThat(node.isAlive()).isTrue();
            } finally {
                node.destroyForcibly().waitFor();
            }
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "only /proc reveals a deleted folder")
    void downEndsTheNodesOfADeletedFolder() throws Exception {
        try (var lab = new CommandLineLab(folder)) {
            lab.script("labctl up 1 --relay none; rm -r .lab");

            assertThat(lab.succeed("down")).contains("turtle1: killed");
            assertThat(HostPorts.canListen(lab.address(1), 2379)).isTrue();
        }
    }
}

package turtlelab.labctl.lab.action;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Programs;
import turtlelab.labctl.render.Progress;
import turtlelab.labctl.setting.Settings;
import turtlelab.labctl.stage.TestLabs;

/**
 * Tests that real etcd receives the lab's settings.
 */
class EtcdSettingsTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir Path folder;

    @Test
    void itStartsWithThem() throws InterruptedException {
        assumeTrue(
                Programs.ofThisMachine(System.getenv()).onPath("etcd").isPresent(),
                "skipped: no etcd on the PATH (apt install etcd-server)");
        var one = TestLabs.threeTurtles(86).withNodes(1);
        var settings = Settings.NONE.with("quota-backend-bytes", "16M").with("log-level", "debug");
        var state = new LabFolder(folder.resolve(".lab"));
        var lab = LiveLab.on(one.withSettings(settings), state);
        try {
            new Up(lab, Progress.silent(), LIMIT).run();
            assertThat(String.join("\n", lab.lastLogLines(one.nodes().getFirst(), 10_000)))
                    .contains("\"level\":\"debug\"", "\"quota-size-bytes\":16777216");
        } finally {
            new Down(lab, Progress.silent(), Duration.ofSeconds(5)).run();
        }
    }
}

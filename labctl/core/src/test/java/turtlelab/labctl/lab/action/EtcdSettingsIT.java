package turtlelab.labctl.lab.action;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.render.ProgressReporter;
import turtlelab.labctl.setting.LabSettings;

/** Tests that real etcd receives the lab's settings. */
@NeedsEtcd
class EtcdSettingsIT {

    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(60);

    @TempDir
    Path folder;

    @Test
    void etcdStartsWithTheLabSettings() throws InterruptedException {
        var one = TestLabs.threeTurtles(TestNetwork.allocate()).withNodes(1);
        var settings = LabSettings.NONE.with("quota-backend-bytes", "16M").with("log-level", "debug");
        var state = new LabFolder(folder.resolve(".lab"));
        var lab = LiveLab.on(one.withSettings(settings), state);
        try {
            new UpAction(lab, ProgressReporter.silent(), TIMEOUT).run();
            assertThat(String.join("\n", lab.lastLogLines(one.nodes().getFirst(), 10_000)))
                    .contains("\"level\":\"debug\"", "\"quota-size-bytes\":16777216");
        } finally {
            new DownAction(lab, ProgressReporter.silent(), TestTimeouts.ofSeconds(10)).run();
        }
    }
}

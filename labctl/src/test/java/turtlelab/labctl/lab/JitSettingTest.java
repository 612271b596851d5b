package turtlelab.labctl.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.drivers.exec.ShellCommand;

class JitSettingTest {
    private static final ShellCommand DAEMON = ShellCommand.of("turtled").with(Map.of("A", "b"));

    @TempDir
    Path folder;

    @Test
    void onlyAShortLivedLabGetsC1() {
        var lab = new LabFolder(folder.resolve(LabFolder.NAME));
        assertThat(JitSetting.apply(DAEMON, lab, Map.of())).isEqualTo(DAEMON);

        lab.markShortLived();
        assertThat(JitSetting.apply(DAEMON, lab, Map.of()).environment())
                .isEqualTo(Map.of("A", "b", "TURTLED_JIT", "c1"));

        lab.clear();
        assertThat(JitSetting.apply(DAEMON, lab, Map.of())).isEqualTo(DAEMON);
    }

    @Test
    void theUsersChoiceWins() {
        var lab = new LabFolder(folder);
        lab.markShortLived();

        assertThat(JitSetting.apply(DAEMON, lab, Map.of("TURTLED_JIT", "tiered"))
                        .environment())
                .containsEntry("TURTLED_JIT", "tiered");
    }
}

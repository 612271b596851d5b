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
    void aLocalLabGetsC1AndAServiceKeepsItsOwnSetting() {
        var lab = new LabFolder(folder);
        assertThat(JitSetting.apply(DAEMON, lab, false, Map.of()).environment())
                .isEqualTo(Map.of("A", "b", "TURTLED_JIT", "c1"));
        assertThat(JitSetting.apply(DAEMON, lab, true, Map.of())).isEqualTo(DAEMON);
    }

    @Test
    void aShortLivedLabGetsASmallYoungGenerationUntilItIsDestroyed() {
        var lab = new LabFolder(folder.resolve(LabFolder.NAME));
        lab.markShortLived();
        assertThat(JitSetting.apply(DAEMON, lab, true, Map.of()).environment())
                .containsEntry("TURTLED_JIT", "c1")
                .containsKey("TURTLED_SMALL_YOUNG");
        lab.clear();
        assertThat(JitSetting.apply(DAEMON, lab, true, Map.of())).isEqualTo(DAEMON);
    }

    @Test
    void theUsersChoiceWinsExceptInABenchmark() {
        var lab = new LabFolder(folder);
        var own = Map.of("TURTLED_JIT", "tiered");
        assertThat(JitSetting.apply(DAEMON, lab, false, own).environment()).containsAllEntriesOf(own);
        JitSetting.C1.saveIn(lab);
        assertThat(JitSetting.apply(DAEMON, lab, false, own).environment()).containsEntry("TURTLED_JIT", "c1");
    }
}

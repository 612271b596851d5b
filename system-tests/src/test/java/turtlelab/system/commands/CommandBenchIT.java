package turtlelab.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.LongTags;
import turtlelab.features.fixture.CommandLineLab;

/** {@code labctl bench --commands} through its launcher. */
@Tag(LongTags.LOAD)
class CommandBenchIT {
    @Test
    void itTimesEveryCommandAndLeavesTheUsersLabAlone(@TempDir Path folder) throws Exception {
        try (var lab = new CommandLineLab(folder)) {
            lab.script("labctl up --nodes 1");

            var table = lab.script("ETCDCTL_ENDPOINTS=" + lab.clientUrl(1) + " labctl bench --commands --rounds 1");

            for (var row : new String[] {"ctl put", "ctl put: JVM start", "status", "fault add", "lesson check"}) {
                assertThat(table).containsPattern("(?m)^" + row + " +labctl +[1-9]\\d* +ms");
            }
            assertThat(lab.script("labctl ctl get key --write-out json")).contains("\"revision\":1,");
            assertThat(folder.resolve(".lab-lessons")).doesNotExist();
        }
    }
}

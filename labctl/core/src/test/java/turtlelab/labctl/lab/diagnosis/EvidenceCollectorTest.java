package turtlelab.labctl.lab.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import turtlelab.labctl.fixture.FakeLabFixture;
import turtlelab.labctl.lab.NodeConf;

class EvidenceCollectorTest extends FakeLabFixture {

    @Test
    void theDatabasesDecideWhereARecoveryBegins() throws Exception {
        up(3);
        driver.data("turtle2").revision = 8;
        driver.data("turtle3").revision = 9;
        driver.data("turtle3").databaseError = "bad page";
        IntStream.rangeClosed(1, 3).forEach(it -> crash(it, "walpb: crc mismatch"));
        assertThat(diagnosis()).contains("restart --from turtle2", "revision, 8");

        driver.disks.remove("turtle1");
        driver.data("turtle2").databaseError = "bad page";
        assertThat(diagnosis()).contains("restart --empty");
        driver.data("turtle2").databaseError = "no space left on device";
        assertThat(diagnosis()).contains("could not check the databases");
    }

    @Test
    void anUnknownErrorCostsTheDataOnlyIfItsDatabaseIsUnreadable() throws Exception {
        up(3);
        crash(3, "surprise");
        assertThat(diagnosis()).contains("ruled out: an unreadable database, edited settings, a missing WAL\n");
        driver.data("turtle3").databaseError = "bad page";
        assertThat(diagnosis()).contains("unreadable: bad page", "replace turtle3` to move its data");
        Files.delete(folder.resolve("bin/turtled"));
        assertThat(diagnosis()).contains("ruled out: edited settings").doesNotContain("replace");
    }

    @Test
    void anEditIsBlamedOnlyOnceItHasFailed() throws Exception {
        up(3);
        kill(3);
        edit(3, "ETCD_LOG_LEVEL", "debug");
        assertThat(diagnosis()).doesNotContain("--reset");
        driver.dying.add("turtle3");
        assertFails(
                () -> provider.start(nodes(3)), "it cannot start: it has exited without logging", "--reset log-level");
        edit(3, "ETCD_NO_SUCH_FLAG", "1");
        assertThat(diagnosis()).contains("--reset no-such-flag`");
    }

    @Test
    void dataThatAnEditLeftBehindIsFound() throws Exception {
        up(3);
        kill(3);
        edit(3, NodeConf.DATA_DIR, "/elsewhere");
        assertThat(diagnosis()).contains("still in the lab's directory");
        driver.disks.remove("turtle3");
        assertThat(diagnosis()).contains("no WAL in /elsewhere");
    }

    @Test
    void stoppedNodesAreNotReplacedForAClusterThatWasFoundedWithoutThem() throws Exception {
        up(4);
        kill(3, 4);
        driver.cluster().drop("turtle3");
        driver.cluster().drop("turtle4");
        assertThat(diagnosis()).contains("replace turtle3 turtle4");

        driver.strangers.addAll(List.of("turtle1", "turtle2"));
        provider.start(nodes(1, 2));
        assertThat(diagnosis()).contains("founded without it", "labctl up");
    }

    @Test
    void aFullClusterIsCompactedAtItsRevision() throws Exception {
        up(1);
        driver.cluster().isFull = true;
        assertThat(diagnosis()).contains("ctl compaction 5", "The old revisions are dropped");
        driver.data("turtle1").revision = 0;
        assertThat(diagnosis()).contains("authentication is on");
    }
}

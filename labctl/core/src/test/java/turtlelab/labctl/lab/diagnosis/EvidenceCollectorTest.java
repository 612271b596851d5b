package turtlelab.labctl.lab.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import turtlelab.labctl.fixture.FakeLabFixture;
import turtlelab.labctl.lab.NodeConf;
import turtlelab.labctl.lab.RecoverySource;
import turtlelab.labctl.lab.RestartPlan;

class EvidenceCollectorTest extends FakeLabFixture {

    @Test
    void theDatabasesDecideWhereARecoveryBegins() throws Exception {
        up(3);
        driver.data("turtle2").revision = 8;
        driver.data("turtle3").revision = 9;
        driver.data("turtle3").databaseError = "bad page";
        IntStream.rangeClosed(1, 3).forEach(it -> crash(it, "walpb: crc mismatch"));
        assertThat(diagnosis()).contains("restart --from turtle2", "the revision 8.");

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
        assertThat(diagnosis())
                .contains("ruled out: an unreadable database, edits of its settings file, a missing WAL\n");
        driver.data("turtle3").databaseError = "bad page";
        assertThat(diagnosis()).contains("unreadable: bad page", "replace turtle3` to move its data");
        Files.delete(folder.resolve("bin/turtled"));
        assertThat(diagnosis())
                .contains("ruled out: edits of its settings file")
                .doesNotContain("replace");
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

    @Test
    void theReasonOfACrashIsFoundBeforeTheStacksOfAllGoroutines() throws Exception {
        up(3);
        kill(3);
        driver.appendToLog(node(3), "fatal error: out of memory" + "\ngoroutine 1066 gp=0x1".repeat(40_000));
        assertThat(diagnosis()).contains("it exited with an error: fatal error: out of memory", "more memory");
    }

    @Test
    void theErrorIsReadFromTheFileToWhichTheNodeLogs() throws Exception {
        up(3);
        edit(3, "ETCD_LOG_OUTPUTS", "/var/log/etcd.log");
        provider.restart(nodes(3), new RestartPlan(Optional.empty(), false, false));
        kill(3);
        driver.files.put("/var/log/etcd.log", "panic: walpb: crc mismatch");
        assertThat(diagnosis()).contains("crc mismatch", "replace turtle3");
    }

    @Test
    void aLabThatHasLostAllItsDataSaysSoBeforeItStartsEmpty() throws Exception {
        up(3);
        kill(1, 2, 3);
        driver.disks.clear();
        assertThat(diagnosis()).contains("turtle1: it has been a member", "put the data back");
        provider.start(all());
        assertThat(progress.told().getFirst()).contains("this lab has run before");
        forgetActs();
        provider.recover(new RecoverySource.Empty());
        assertThat(output()).doesNotContain("has run before", "deletes");
        forgetActs();
        provider.recover(new RecoverySource.Empty());
        assertThat(progress.told().getFirst()).contains("this deletes the earlier copy");
    }
}

package turtlelab.labctl.lab.action;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import turtlelab.labctl.fixture.FakeData;
import turtlelab.labctl.fixture.FakeLabFixture;
import turtlelab.labctl.lab.RecoverySource;
import turtlelab.labctl.lab.RelayMode;
import turtlelab.labctl.lab.status.Symptom;
import turtlelab.labctl.provider.StartOptions;

class RecoverActionTest extends FakeLabFixture {
    private Path snapshot(String content) throws IOException {
        return Files.writeString(folder.resolve("backup.db"), content);
    }

    private void assertRevision(long revision) throws InterruptedException {
        assertThat(driver.disks.values()).allMatch(it -> it.revision == revision);
        assertFlawless(all().size());
    }

    @Test
    void allNodesGetTheDatabaseOfOneAndKeepTheirOldData() throws Exception {
        up(3);
        driver.data("turtle2").revision = 9;
        edit(3, "ETCD_LOG_LEVEL", "debug");
        provider.recover(new RecoverySource.Database(node(2)));

        assertRevision(9);
        assertThat(driver.oldDisks).hasSize(3);
        assertThat(progress.told().getFirst()).endsWith("stopping");
        assertThat(output())
                .contains("only in a WAL", "turtle1: restoring", "turtle3 gets the lab's value")
                .doesNotContain("not running");
        assertThat(lab.folder().path().resolve("restoring.d")).doesNotExist();
    }

    @Test
    void aSourceOrANodeThatIsUnusableStopsNothing() throws Exception {
        up(3);
        assertRefused(() -> provider.recover(new RecoverySource.Snapshot(snapshot("bad page"))), "--from: bad page");
        provider.node(node(3)).disk().erase();
        assertRefused(() -> provider.recover(new RecoverySource.Database(node(3))), "has no database");
        driver.unwritable.add("turtle1");
        assertRefused(() -> provider.recover(new RecoverySource.Empty()), "cannot write");
        slowDownTime();
        assertRefused(() -> provider.recover(new RecoverySource.Empty()), "time normal");
    }

    @Test
    void anInterruptedRecoveryIsRepeatedFromTheOldData() throws Exception {
        up(3);
        var old = driver.data("turtle1");
        old.revision = 9;
        driver.readOnly.add("turtle2");
        assertFails(() -> provider.recover(new RecoverySource.Database(node(1))), "cannot write");
        driver.readOnly.clear();
        driver.disks.put("turtle1", new FakeData());
        assertRefused(() -> provider.start(all()), "a restore was interrupted");

        provider.recover(new RecoverySource.Database(node(1)));
        assertRevision(9);
        assertThat(driver.oldDisks).containsValue(old);
    }

    @Test
    void aNodeThatOnceJoinedBootstrapsTheNewClusterToo() throws Exception {
        up(1);
        provider.add("", true, Duration.ZERO);
        provider.recover(new RecoverySource.Snapshot(snapshot("7")));
        assertRevision(7);
    }

    @Test
    void aNewLabBeginsWithASnapshotOrNotAtAll() throws Exception {
        plan(3, "3.5.30");
        assertRefused(() -> provider.restore(snapshot("bad page"), 0, RelayMode.NONE), "bad page");
        provider.restore(snapshot("7"), 2, RelayMode.NONE);

        assertRevision(9);
        assertThat(lab.folder().path().resolve("restoring")).doesNotExist();
        assertRefused(() -> provider.restore(snapshot("7"), 0, RelayMode.NONE), "a lab exists here");
    }

    @Test
    void anOldEtcdRestoresOnlyWithoutARevisionBump() throws Exception {
        plan(1, "3.5.9");
        assertRefused(() -> provider.restore(snapshot("7"), 2, RelayMode.NONE), "3.5.10 or later");
        provider.restore(snapshot("7"), 0, RelayMode.NONE);
        assertRevision(7);
    }

    @Test
    void aForcedClusterHasOneMemberAndTheFlagDoesNotStay() throws Exception {
        up(3);
        var options = new StartOptions(StartOptions.Mode.FORCE_NEW_CLUSTER, Optional.empty());
        kill(1, 2);
        assertRefused(() -> provider.start(nodes(1), options), "`labctl stop turtle3` first");
        kill(3);
        assertRefused(() -> provider.start(nodes(1, 2), options), "is for one node");
        provider.start(nodes(1), options);

        assertThat(output()).contains("keys that turtle1 lacks are lost", "turtle1: healthy");
        assertThat(lab.settings(node(1)).readEdits()).isEmpty();
        assertThat(symptoms()).containsExactly(Symptom.NONE, Symptom.REMOVED, Symptom.REMOVED);
        kill(1);
        provider.start(nodes(1));
        assertThat(output()).endsWith("turtle1: healthy").doesNotContain("quorum");
    }

    @Test
    void dataIsSwappedOnlyOnOneStoppedNode() throws Exception {
        up(3);
        var options = new StartOptions(StartOptions.Mode.NORMAL, Optional.of(folder));
        assertRefused(() -> provider.start(all(), options), "name one node");
        assertRefused(() -> provider.start(nodes(1), options), "not a data dir");
        Files.createDirectory(folder.resolve("member"));
        assertRefused(() -> provider.start(nodes(1), options), "stop it first");
        Files.createFile(folder.resolve("member/state.mv"));
        assertRefused(() -> provider.start(nodes(1), options), "the other engine");
    }
}

package turtlelab.labctl.lab.action;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fixture.FakeLabFixture;
import turtlelab.labctl.lab.RestartPlan;
import turtlelab.labctl.lab.status.EffectiveSettings;
import turtlelab.labctl.lab.status.LabDescription;

class RestartActionTest extends FakeLabFixture {
    private void roll(List<NodeSpec> nodes, String version, boolean force) throws InterruptedException {
        var etcd = etcd(version);
        provider.restart(nodes, new RestartPlan(Optional.of((spec, some) -> spec.withBinary(some, etcd)), true, force));
    }

    private void roll(String version) throws InterruptedException {
        roll(all(), version, false);
    }

    private void set(List<NodeSpec> nodes, String flag, String value) throws InterruptedException {
        provider.restart(
                nodes,
                new RestartPlan(
                        Optional.of(
                                (spec, _) -> spec.withSettings(spec.settings().with(flag, value))),
                        false,
                        false));
    }

    /** The numbers of the launched nodes, in their order. */
    private String launches() {
        return acts().stream()
                .filter(it -> it.startsWith("launch"))
                .map(it -> it.substring(it.length() - 1))
                .collect(Collectors.joining());
    }

    @Test
    void aRollingRestartBeginsWithTheDeadAndEndsWithTheLeader() throws Exception {
        up(3, "3.4.23");
        kill(3);
        roll("3.5.30");

        assertThat(launches()).isEqualTo("321");
        assertThat(driver.cluster().quorumLosses()).isZero();
        assertThat(output()).contains("the cluster version is 3.5").doesNotContain("waiting for the cluster");
        assertThat(LabDescription.of(lab)).isEqualTo("etcd 3.5.30 on local, without TLS");
    }

    @Test
    void aPlainRestartStopsAllFirstAndKeepsEdits() throws Exception {
        up(3);
        set(all(), "log-level", "warn");
        edit(1, "ETCD_LOG_LEVEL", "debug");
        forgetActs();
        provider.restart(all(), new RestartPlan(Optional.empty(), false, false));

        assertThat(acts().subList(0, 3)).allMatch(it -> it.startsWith("SIGTERM"));
        assertThat(lab.conf(node(1)).get("ETCD_LOG_LEVEL")).contains("debug");
        assertThat(EffectiveSettings.of(lab, status())).hasToString("log-level=warn");
        assertFlawless(3);
    }

    @Test
    void nothingIsStoppedForAChangeThatEtcdCannotTake() throws Exception {
        up(1, "3.5.30");
        assertRefused(() -> roll("3.7.0"), "upgrade all nodes to 3.6 first", "Nothing was stopped");
        assertRefused(() -> roll("3.4.23"), "restore a snapshot");
        edit(1, "ETCD_NO_SUCH_FLAG", "1");
        assertRefused(() -> roll("3.5.31"), "rejects a setting");
    }

    @Test
    void theProgramsDecideWhileNoNodeResponds() throws Exception {
        up(1, "3.5.30");
        kill(1);
        assertRefused(() -> roll("3.4.23"), "cannot run in this cluster of version 3.5");
        assertFails(() -> roll(all(), "3.4.23", true), "invalid downgrade");
        assertThat(output()).contains("warning: etcd 3.4.23 cannot run");
    }

    @Test
    void aLabWithoutDataTakesAnyVersion() throws Exception {
        plan(1, "3.4.23");
        new ProvisionAction(lab, progress).run();
        roll("3.9.0");
        assertThat(output()).contains("newer than the versions that labctl knows");
        assertThat(launches()).isEqualTo("1");
    }

    @Test
    void aDeletedProgramCanBeReplaced() throws Exception {
        up(1);
        Files.delete(Path.of(etcd("3.5.30")));
        open(lab.spec());
        roll("3.5.31");
        assertFlawless(1);
    }

    @Test
    void allMembersLoseV2BeforeTheFirstGets36() throws Exception {
        up(3);
        roll(nodes(2), "3.6.5", false);

        assertThat(launches()).isEqualTo("231" + "31" + "2");
        assertThat(output()).contains("with enable-v2=false").doesNotContain("cluster version");
        assertThat(lab.conf(node(1)).settings())
                .containsEntry("ETCD_ENABLE_V2", "false")
                .doesNotContainKey("ETCD_SNAPSHOT_COUNT");
        assertThat(driver.cluster().quorumLosses()).isZero();

        forgetActs();
        roll(nodes(1, 3), "3.6.5", false);
        assertThat(launches()).isEqualTo("31");
    }

    @Test
    void v2DataOrAMemberThatIsDownPreventsTheUpgrade() throws Exception {
        up(3);
        IntStream.range(0, 10).forEach(it -> driver.cluster().v2Keys.add("/k" + it));
        assertRefused(() -> roll("3.6.5"), "has v2 data: /k0, ", "/k9. Copy");
        driver.cluster().v2Keys.add("/last");
        assertRefused(() -> roll("3.6.5"), "/k9 and 1 more");
        kill(3);
        assertRefused(() -> roll("3.6.5"), "needs all members healthy");

        roll(all(), "3.6.5", true);
        assertThat(launches()).isEqualTo("321");
    }

    @Test
    void hiddenV2DataIsFoundInTheSnapshotEveryTime() throws Exception {
        up(1);
        driver.cluster().v2Keys.add("/_hidden");
        assertFails(() -> roll("3.6.5"), "v2 data: /_hidden. Run", "No node was upgraded");
        assertThat(launches()).isEqualTo("11");
        assertThat(lab.engine().servesV2(node(1))).isFalse();
        assertFails(() -> roll("3.6.5"), "/_hidden");
    }

    @Test
    void aMemberWithoutARecentSnapshotPreventsTheUpgrade() throws Exception {
        up(3);
        driver.data("turtle2").appliedIndex = 10;
        assertFails(() -> roll("3.6.5"), "turtle2 took no Raft snapshot");
    }

    @Test
    void allMembersTakeASnapshotBeforeTheFirstGets37() throws Exception {
        up(3, "3.6.5");
        kill(3);
        assertRefused(() -> roll("3.7.0"), "3.7 needs all members healthy");
        provider.start(nodes(3));
        forgetActs();
        roll(nodes(2), "3.7.0", false);

        assertThat(launches()).isEqualTo("231" + "31" + "2");
        assertThat(output()).contains("to take a Raft snapshot");
    }

    @Test
    void aDowngradeMustBeEnabledAndLeavesV2Off() throws Exception {
        up(3, "3.6.5");
        assertRefused(() -> roll("3.5.30"), "downgrade enable 3.5");
        driver.cluster().enableDowngrade();
        roll("3.5.30");

        assertThat(output()).contains("the cluster version is 3.5");
        assertThat(all()).noneMatch(lab.engine()::servesV2);
    }

    @Test
    void aDowngradeThatNobodyFinishesIsPointedOut() throws Exception {
        up(1, "3.6.5");
        driver.cluster().enableDowngrade();
        roll("3.6.6");
        assertThat(output()).contains("waiting for the cluster to change to version 3.6", "downgrade cancel");
    }
}

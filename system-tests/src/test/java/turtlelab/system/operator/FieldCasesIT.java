package turtlelab.system.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.common.base.Json;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.NeedsProgram;
import turtlelab.common.fixture.RealComponents;

/**
 * Tests that the printed advice repairs troubles that etcd's users often report, and keeps the keys. {@code
 * -Dlab.engine=etcd} chooses the engine. Where a report has localhost, a spare address of the lab stands in for it.
 */
@Tag(LongTags.EXTENDED)
@NeedsProgram("etcdctl")
@EnabledOnOs(value = OS.LINUX, disabledReason = "it reads the process table from /proc")
class FieldCasesIT {
    private static final int KEYS = 20;

    private OperatedLab lab;
    private RepairDrill drill;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        lab = new OperatedLab(folder, System.getProperty("lab.engine", "turtled"));
        drill = new RepairDrill(lab);
    }

    @AfterEach
    void close() {
        System.out.println(lab.transcript());
        lab.close();
    }

    @Test
    void theOnlyMemberKeepsItsKeysAfterWalDamage() throws Exception {
        drill.begin("1", KEYS);
        lab.succeed("stop");
        lab.shell("printf XXXXXXXX | dd of=$(ls .lab/turtle1/data/member/wal/*.wal) bs=1 seek=600 conv=notrunc");
        drill.noteDamage(1);
        lab.labctl("start");

        repair("data-damaged");
    }

    @Test
    void aMemberThatSkipsWritesAfterLosingTheEndOfItsWalIsNotHealthy() throws Exception {
        drill.begin("1", KEYS);
        lab.succeed("stop");
        lab.shell("truncate -s 700 .lab/turtle1/data/member/wal/*.wal");
        drill.noteDamage(1);

        assertThat(lab.labctl("start").exitCode()).isNotZero();
        assertThat(lab.labctl("status").exitCode()).isEqualTo(5);
        repair("data-damaged");
    }

    @Test
    void theKeysSurviveWalDamageOnAllMembers() throws Exception {
        drill.begin("3", KEYS);
        // A clean stop writes the last keys to the database, which the kill of the fault would not.
        lab.succeed("stop");
        lab.succeed("start");
        lab.succeed("fault add corrupt-wal all --force");
        lab.nodes().forEach(drill::noteDamage);
        drill.causes.noteApplied(List.of("fault"));
        lab.labctl("start");

        repair("data-damaged");
        assertThat(lab.transcript().lines()).noneMatch(it -> it.contains("is not healed"));
    }

    /** In etcd's issue 18667, only the member that serves this transaction fails to apply it. */
    @ParameterizedTest(name = "with the alarm: {0}")
    @ValueSource(booleans = {false, true})
    void aDivergedMemberIsNamedAndReplaced(boolean raisesAlarm) throws Exception {
        assumeTrue(lab.runsEtcd(), "turtled does not have this bug");
        var truth = drill.begin(raisesAlarm ? "3 --set experimental-corrupt-check-time=3s" : "3", KEYS);
        moveLeader(1, truth);
        assertThat(lab.change(1, "compact 10")).isTrue();
        lab.shell("printf '\\nput ghost boo\\nget k1 --rev=2\\n\\n\\n' | %s --endpoints %s txn"
                .formatted(RealComponents.etcdctl(), lab.clientUrl(2)));
        drill.wipes.noteSpoiled(2);
        drill.noteHiddenFlaw();
        if (raisesAlarm) {
            moveLeader(2, truth);
            eventually(
                    "etcd raises the alarm",
                    () -> lab.etcdctl(1, "alarm list").out().contains("CORRUPT"));
        } else {
            assertThat(lab.etcdctl(2, "get ghost").out()).isEmpty();
        }

        assertThat(lab.labctl("status").exitCode()).isEqualTo(5);
        assertThat(lab.labctl("doctor").exitCode()).isEqualTo(7);
        assertThat(lab.labctl("start --timeout 6").exitCode()).isEqualTo(5);
        assertThat(lab.labctl("up --timeout 6").output()).doesNotContain("The cluster is healthy");
        assertThat(repair("data-diverged")).contains("replace turtle2");
        assertThat(lab.etcdctl(2, "get ghost").out()).contains("boo");
    }

    @Test
    void anExpiredPeerCertificateIsRenewedAndStopsAReplace() throws Exception {
        drill.begin("3 --tls", KEYS);
        lab.succeed("certs invalidate turtle3-peer");
        lab.labctl("restart turtle3 --timeout 10");
        drill.noteHiddenFlaw();

        assertReplaceRefuses("certificate");
        repair("certificate");
    }

    @Test
    void allExpiredPeerCertificatesAreRenewed() throws Exception {
        drill.begin("3 --tls", KEYS);
        lab.succeed("certs invalidate turtle1-peer turtle2-peer turtle3-peer");
        lab.labctl("restart --timeout 10");
        drill.noteHiddenFlaw();

        repair("certificate");
    }

    @Test
    void aNodeIsStartedOnItsMovedData() throws Exception {
        drill.begin("3", KEYS);
        lab.succeed("stop turtle3");
        var moved = lab.moveDirectory(3, "data-dir");

        repair("stopped");
        assertThat(lab.files(3).data()).isEqualTo(moved);
    }

    @Test
    void aWipeDeletesTheMovedData() throws Exception {
        drill.begin("1", KEYS);
        lab.succeed("stop");
        var moved = lab.moveDirectory(1, "data-dir");
        lab.succeed("start");
        lab.succeed("fault add wipe turtle1 --force");
        drill.noteDamage(1);
        drill.causes.noteApplied(List.of("fault", "data-missing", "stopped"));

        drill.repair(true);
        assertThat(lab.etcdctl(1, "get k --prefix").out()).isEmpty();
        assertThat(lab.files(1).data()).isEqualTo(moved);
    }

    @ParameterizedTest(name = "as {0}")
    @ValueSource(strings = {"turtle3", "renamed"})
    void aNodeAtANewAddressStaysThere(String name) throws Exception {
        var id = drill.begin("3", KEYS).answers().get(3).id();
        var peer = "http://" + lab.spareAddress(3) + ":2380";
        var client = "http://" + lab.spareAddress(3) + ":2379";
        assertThat(lab.change(1, "member update %s --peer-urls=%s".formatted(id, peer)))
                .isTrue();
        restartWith(Map.of(
                "name",
                name,
                "listen-peer-urls",
                peer,
                "initial-advertise-peer-urls",
                peer,
                "listen-client-urls",
                client,
                "advertise-client-urls",
                client));
        drill.awaitFlawless();

        assertThat(drill.repair(true)).as("the advice after a correct move").isEmpty();
        lab.succeed("up");
        assertThat(lab.etcdctl(1, "member list").out()).contains(id, peer, client);
        lab.succeed("replace turtle3");
        drill.awaitFlawless();
        assertThat(lab.etcdctl(1, "member list").out()).contains(peer, client);
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"listen-client-urls", "advertise-client-urls"})
    void aNodeThatDoesNotServeWhereItAdvertisesIsCorrected(String flag) throws Exception {
        drill.begin("3", KEYS);
        restartWith(Map.of(flag, "http://" + lab.spareAddress(3) + ":2379"));

        repair("setting");
        assertThat(lab.change(1, "endpoint health --cluster")).isTrue();
    }

    @ParameterizedTest(name = "also behind the relay: {0}")
    @ValueSource(booleans = {false, true})
    void aClosedPeerPortIsNamedAndTheGuardsRefuse(boolean alsoBehindRelay) throws Exception {
        assumeTrue(Firewall.isAvailable(), Firewall.REQUIREMENT);
        moveLeader(1, drill.begin("3", KEYS));
        lab.firewall().closePort(lab.address(3), 2380, alsoBehindRelay);
        drill.noteHiddenFlaw();
        eventually("reads at turtle3 fail", () -> !lab.etcdctl(3, "get k1").succeeded());

        assertThat(lab.labctl("status").output()).contains("2 are voting");
        assertThat(lab.labctl("what-if kill turtle2").exitCode()).isNotZero();
        assertThat(lab.labctl("fault add kill turtle2").exitCode()).isNotZero();
        assertThat(lab.findProcesses()).containsKey("turtle2");
        assertReplaceRefuses(lab.address(3) + ":2380");
        repair("port-closed");
    }

    @Test
    void aRejectedSettingIsNamedAndReset() throws Exception {
        drill.begin("3", KEYS);
        restartWith(Map.of("heartbeat-interval", "500"));

        assertThat(repair("setting")).contains("config turtle3 --reset heartbeat-interval");
    }

    @Test
    void theLastResortBuildsTheSameLab() throws Exception {
        var engine = lab.runsEtcd() ? " --binary " + RealComponents.etcd() : "";
        drill.begin("1 --set quota-backend-bytes=16M" + engine, KEYS);
        var spec = Files.readString(lab.folder().resolve(".lab/lab.json"));
        var quota = lab.files(1).get("quota-backend-bytes").orElseThrow();
        var version = readVersion();
        lab.succeed("stop");
        FileDamage.FILL_WITH_ZEROS.apply(lab.files(1).data().resolve(lab.databaseName()), 0);
        lab.shell("printf XXXXXXXX | dd of=$(ls .lab/turtle1/data/member/wal/*.wal) bs=1 seek=600 conv=notrunc");
        drill.noteDamage(1);
        drill.causes.noteApplied(List.of("data-damaged"));
        lab.labctl("start");

        assertThat(drill.repair(true)).contains("restart --empty");
        assertThat(lab.nodes()).containsExactly(1);
        assertThat(lab.folder().resolve(".lab/lab.json")).hasContent(spec);
        assertThat(lab.files(1).get("quota-backend-bytes")).contains(quota);
        assertThat(readVersion()).isEqualTo(version);
    }

    @Test
    void replaceKeepsOneCopyAndDownDeletesIt() throws Exception {
        drill.begin("3", KEYS);
        var files = lab.files(3);
        for (int i = 0; i < 2; i++) {
            var directory = Files.getAttribute(files.data().resolve("member"), "fileKey");
            assertThat(lab.succeed("replace turtle3")).contains("data.replaced");
            assertThat(Files.getAttribute(files.oldCopy().resolve("member"), "fileKey"))
                    .isEqualTo(directory);
        }

        assertThat(NodeFiles.listBelow(files.home()))
                .filteredOn(it -> it.endsWith(lab.databaseName()))
                .containsExactlyInAnyOrder(
                        files.data().resolve(lab.databaseName()),
                        files.oldCopy().resolve(lab.databaseName()));
        assertThat(drill.repair(true)).isEmpty();
        lab.succeed("down");
        assertThat(files.oldCopy()).doesNotExist();
    }

    /** Follows the advice, which must name this cause and keep all keys, and returns its commands. */
    private List<String> repair(String cause) throws IOException, InterruptedException {
        drill.causes.noteApplied(List.of(cause));
        var commands = drill.repair(true);
        assertThat(drill.keys.keysOfMajority()).hasSize(KEYS);
        assertThat(drill.causes.named()).contains(cause);
        return commands;
    }

    private void restartWith(Map<String, String> settings) throws IOException {
        lab.succeed("stop turtle3");
        for (var setting : settings.entrySet()) {
            lab.edit(3, setting.getKey(), Optional.of(setting.getValue()));
        }
        lab.labctl("start turtle3 --timeout 15");
    }

    private void assertReplaceRefuses(String reason) {
        var members = lab.etcdctl(1, "member list").out();
        var result = lab.labctl("replace turtle3");

        assertThat(result.exitCode()).isNotZero();
        assertThat(result.output()).contains(reason).doesNotContain("turtle3: wiped");
        assertThat(lab.etcdctl(1, "member list").out()).contains("turtle3").isEqualTo(members);
        assertThat(lab.files(3).wal()).isNotEmptyDirectory();
        assertThat(lab.files(3).oldCopy()).doesNotExist();
    }

    /** Only the leader accepts the request. */
    private void moveLeader(int node, ClusterTruth truth) {
        var request = "move-leader " + truth.answers().get(node).id();
        eventually(
                "the leader has moved",
                () -> lab.nodes().stream()
                        .anyMatch(it -> lab.etcdctl(it, request).succeeded()));
    }

    private String readVersion() {
        return Json.read(lab.etcdctl(1, "endpoint status -w json").out())
                .requiredAt("/0/Status/version")
                .asText();
    }
}

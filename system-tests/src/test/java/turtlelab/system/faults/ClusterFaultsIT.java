package turtlelab.system.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.Json;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.NeedsProgram;
import turtlelab.features.fixture.CommandLineLab;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.fault.model.FaultKind;

/** Faults on whole clusters, through the command line. */
@Tag(LongTags.EXTENDED)
class ClusterFaultsIT {
    private CommandLineLab lab;

    @BeforeEach
    void create(@TempDir Path folder) throws IOException {
        lab = new CommandLineLab(folder);
    }

    @AfterEach
    void remove() throws Exception {
        if (lab != null) {
            lab.close();
        }
    }

    @Test
    @Tag(LongTags.SMOKE)
    void aPowerLossLosesNoAcknowledgedWrite() throws Exception {
        lab.succeed("up");

        assertThat(lab.succeed("check --faults power-cut --recovery 6s")).contains("power-loss all", "Verdict: kept");
    }

    @Test
    void withoutFsyncAPowerLossLosesWritesButSigkillDoesNot() throws Exception {
        lab.succeed("up --set unsafe-no-fsync=true");
        lab.succeed("ctl put colour red");
        lab.succeed("fault add restart all --force");
        assertThat(lab.succeed("ctl get colour")).contains("red");

        var check = lab.run("check --faults power-cut");

        assertThat(check.exitCode()).as(check.output()).isEqualTo(7);
        assertThat(check.output()).containsPattern("(?i)broken +.*acknowledged");
    }

    @Test
    void anInterruptedCheckHealsAndGivesAVerdict() throws Exception {
        lab.succeed("up");
        var check = lab.start("check --faults leader-dies --for 5m --history h.jsonl");
        lab.awaitOutput("kill turtle");

        check.destroy();

        assertThat(lab.finish(check).output()).contains("healed: kill", "Verdict: nothing proved");
        assertThat(lab.run("check h.jsonl").exitCode()).isEqualTo(8);
    }

    /** The new member must catch up within 10 s under the full workload, which needs the machine's CPUs. */
    @Test
    @Tag(LongTags.LOAD)
    void leadershipMovesAndARemovedLeaderRejoinsWithoutAViolation(@TempDir Path folder) throws Exception {
        var script = Files.writeString(
                folder.resolve("roles.yaml"), "at 2s: move-leader\nat 4s: remove-member leader, for 2s\n");
        lab.succeed("up");
        var before = lab.succeed("ctl member list");

        assertThat(lab.succeed("check --workload all --recovery 8s --faults " + script))
                .contains("move-leader", "healed: remove-member", "Verdict: kept")
                .containsPattern("Elections: [2-9]");
        assertThat(lab.succeed("ctl member list")).hasLineCount(3).isNotEqualTo(before);
    }

    @Test
    @NeedsProgram("etcd")
    void sixEtcdNodesElectALeaderWhileTheSeventhIsIsolated() throws Exception {
        lab.succeed("up --nodes 7 --engine etcd");
        var first = lab.succeed("fault add isolate leader").replaceAll("(?s).*(turtle\\d).*", "$1");

        awaitHealthy(first.equals("turtle1") ? 2 : 1);
        assertThat(lab.succeed("fault add pause leader")).doesNotContain(first);
    }

    private void awaitHealthy(int turtle) {
        var node = new NodeClient(lab.clientUrl(turtle), TestTimeouts.ofSeconds(2));
        eventually(
                "turtle" + turtle + " is healthy",
                node::health,
                it -> it.toOptional().isPresent());
    }

    /** {@code -Dpairs.seed} and {@code -Dpairs.count} choose other pairs. */
    @Test
    @Tag(LongTags.SEARCH)
    void afterAnyPairOfFaultsIsHealedAllVotersAreHealthy() throws Exception {
        lab.succeed("up");
        healPair("isolate turtle1", "wipe turtle1 --for 100ms");
        var random = new SplittableRandom(Long.getLong("pairs.seed", 44));
        for (int i = 0; i < Integer.getInteger("pairs.count", 8); i++) {
            healPair(randomFault(random), randomFault(random));
        }
    }

    private void healPair(String first, String second) throws Exception {
        System.out.println("fault pair: " + first + "; " + second);
        lab.succeed("fault add " + first);
        var added = lab.run("fault add " + second);
        if (added.exitCode() != 0) {
            assertThat(added.output()).contains("would break the quorum");
        }

        lab.succeed("fault heal --all");

        for (int turtle = 1; turtle <= 3; turtle++) {
            awaitHealthy(turtle);
        }
        assertThat(lab.succeed("ctl member list").lines())
                .hasSize(3)
                .allMatch(it -> it.matches(".*, started, turtle[123], .*, false"));
        assertThat(lab.succeed("fault list")).contains("No fault");
    }

    private static String randomFault(SplittableRandom random) {
        var kinds = Stream.of(FaultKind.values())
                .filter(it -> it.usage().contains("NODES"))
                // A degraded cluster may refuse to remove a member.
                .filter(it -> it != FaultKind.REMOVE_MEMBER)
                .toList();
        var kind = kinds.get(random.nextInt(kinds.size()));
        var length = kind != FaultKind.RESTART && random.nextBoolean() ? " --for 300ms" : "";
        return kind + " turtle" + random.nextInt(1, 3) + length;
    }

    @Test
    void aChangedHeapTakesEffectAtTheNextRestart() throws Exception {
        lab.script("labctl up 1; echo 'heap: 200m' >>lab.yaml; labctl restart");

        long pid = Json.read(lab.succeed("status --json")).at("/0/pid").asLong();
        assertThat(ProcessHandle.of(pid).orElseThrow().info().arguments().orElseThrow())
                .contains("-Xmx200m");
    }

    @Test
    void membersAreAddedAndReplacedWithoutTheV2Api() throws Exception {
        lab.succeed("up --set enable-v2=false");

        lab.succeed("add turtle4");
        lab.succeed("replace turtle2");

        assertThat(lab.succeed("ctl member list").lines()).hasSize(4).allMatch(it -> it.endsWith("false"));
    }

    @Test
    void clientsReachAHostWithAnUnderscoreAndTheCheckerLogsIn(@TempDir Path folder) throws Exception {
        lab.succeed("up --nodes 1");
        var hosts = Files.writeString(folder.resolve("hosts"), lab.address(1) + " pond_1\n");
        lab.export("JDK_JAVA_OPTIONS", "-Djdk.net.hosts.file=" + hosts);
        lab.export("ETCDCTL_API", "2");
        lab.succeed("ctl --endpoints http://pond_1:2379 --no-sync set colour red");
        assertThat(lab.succeed("ctl --endpoints http://pond_1:2379 --no-sync watch colour --after-index 1"))
                .contains("red");
        lab.export("ETCDCTL_API", "3");
        lab.succeed("ctl user add root:secret");
        lab.succeed("ctl auth enable");
        lab.export("ETCDCTL_USER", "root:secret");

        assertThat(lab.succeed("check --for 3s --endpoints pond_1:2379")).contains("Verdict: kept");
    }
}

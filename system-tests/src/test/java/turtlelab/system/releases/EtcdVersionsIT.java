package turtlelab.system.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.RealComponents;
import turtlelab.features.fixture.CommandLineLab;
import turtlelab.labctl.client.NodeClient;

/** Labs of real etcd 3.5. {@link EtcdUpgradeIT} has the later versions. */
@Tag(LongTags.ETCD_35)
class EtcdVersionsIT {
    private final Path programs = RealComponents.etcd35();
    private final String newer = " --binary " + programs.resolve("etcd");

    @TempDir
    Path folder;

    @Test
    void aRollingUpgradeFrom34KeepsAllGuarantees() throws Exception {
        try (var lab = new CommandLineLab(folder)) {
            assertThat(lab.succeed("up --engine etcd")).contains("versions: etcd 3.4.");
            assertThat(lab.run("restart --set self-signed-cert-validity=2").output())
                    .contains("etcd 3.4.", "not defined: -self-signed-cert-validity");
            var check = lab.startScript("exec labctl check --for 15m --history h.jsonl", "check");
            try {
                eventually("the check records its history", () -> Files.exists(folder.resolve("h.jsonl")));
                lab.succeed("restart turtle2" + newer);
                assertThat(lab.succeed("status"))
                        .containsPattern("3.4.\\d+ on turtle1, turtle3; etcd 3.5.\\d+ on turtle2");
                lab.succeed("restart turtle1 turtle3" + newer);
                assertThat(check.isAlive())
                        .as("the check has covered the whole upgrade")
                        .isTrue();
            } finally {
                check.destroy();
                lab.finish(check);
            }

            // An interrupted check judges every guarantee but the recovery time.
            assertThat(folder.resolve("check"))
                    .content()
                    .contains("No violation was found")
                    .containsPattern("kept +Durability")
                    .containsPattern("kept +Linearizability")
                    .doesNotContainPattern("(?m)^nothing proved +\\b(?!Recovery time)");
            var first = new NodeClient(lab.clientUrl(1), TestTimeouts.ofSeconds(2));
            eventually(
                    "the cluster has version 3.5",
                    first::clusterVersion,
                    it -> it.toOptional().equals(Optional.of("3.5.0")));
            var back = lab.run("restart turtle1 --binary etcd");
            assertThat(back.exitCode()).isEqualTo(2);
            assertThat(back.output()).contains("cannot run in this cluster of version 3.5");
            lab.succeed("status");
        }
    }

    @Test
    void everythingWorksWithTlsAndWithoutV2() throws Exception {
        try (var lab = new CommandLineLab(folder)) {
            lab.succeed("up --engine etcd --tls --set enable-v2=false --set tls-min-version=TLS1.3" + newer);
            assertThat(lab.succeed("check --faults leader-dies --recovery 8s")).contains("Verdict: kept");
            lab.succeed("add turtle4");
            lab.succeed("replace turtle2");

            assertThat(lab.succeed("status")).containsPattern("3.5.\\d+ on turtle1, turtle2, turtle3, turtle4");
            var view = lab.start("view --json --for 150s");
            try {
                lab.awaitOutput("\"leader\"");
                assertThat(lab.output()).contains("turtle4");
            } finally {
                view.destroy();
                lab.finish(view);
            }
            assertThat(lab.succeed("ctl downgrade validate 3.4")).contains("success, cluster version 3.5");
            assertThat(lab.succeed("join --dry-run --join-strategy add --name n5 --seeds https://" + lab.address(1)
                            + ":2379" + " --initial-advertise-peer-urls https://" + lab.address(8) + ":2380"))
                    .contains("existing", "turtle4=https://");
            lab.succeed("certs revoke root");
            assertThat(lab.run("ctl get a").exitCode()).isNotZero();
        }
    }

    @Test
    void theHashSurvivesAMoveFromEtcdToTurtledAndBack() throws Exception {
        try (var lab = new CommandLineLab(folder)) {
            lab.succeed("up 1 --engine etcd" + newer);
            lab.script("labctl ctl put a 1; labctl ctl put a 2; labctl ctl snapshot save etcd.db");
            var hash = lab.succeed("ctl endpoint hashkv").strip().replaceFirst(".* ", "");
            assertThat(lab.script("etcdutl hashkv etcd.db 2>warning")).isEqualTo(hash + ", 3, -1\n");
            assertThat(folder.resolve("warning")).content().contains("3.5 does not accept");
            assertThat(lab.script("etcdutl snapshot status etcd.db"))
                    .isEqualTo(lab.script(programs + "/etcdutl snapshot status etcd.db"));

            lab.script("labctl down; labctl up 1 --from etcd.db; labctl ctl snapshot save turtled.db");
            assertThat(lab.succeed("ctl endpoint hashkv")).contains(hash);
            lab.script("labctl down; labctl up 1 --engine etcd --from turtled.db --bump-revision 100" + newer);
            assertThat(lab.succeed("ctl get a -w json")).contains("\"revision\":103");
        }
    }
}

package turtlelab.system.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.common.base.Json;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.LongTags;
import turtlelab.features.fixture.CommandLineLab;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.tools.ToolCache;
import turtlelab.labctl.tools.ToolVersion;

/** Upgrades and downgrades of a default lab, with the releases that {@code labctl tools} has installed. */
@Tag(LongTags.ETCD_35)
class EtcdUpgradeIT {
    private static final int MAX_WRITES = 1_000_000;

    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private volatile boolean isWriting = true;

    @TempDir
    Path folder;

    private static void assumeInstalled(String... versions) {
        for (var version : versions) {
            assumeTrue(
                    !ToolCache.of(System.getenv())
                            .find(ToolVersion.parse(version))
                            .isEmpty(),
                    "needs `labctl tools install %s`".formatted(version));
        }
    }

    private static NodeClient client(CommandLineLab lab, int turtle) {
        return new NodeClient(lab.clientUrl(turtle), TestTimeouts.ofSeconds(5));
    }

    private static void assertRefused(CommandLineLab lab, String command, String... messages) throws Exception {
        var before = Json.read(lab.succeed("status --json")).findValuesAsText("pid");
        var result = lab.run(command);
        assertThat(result.output()).contains(messages);
        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(Json.read(lab.succeed("status --json")).findValuesAsText("pid"))
                .isNotEmpty()
                .isEqualTo(before);
    }

    private void write(CommandLineLab lab) {
        for (int i = 0; isWriting && i < MAX_WRITES; i++) {
            if (client(lab, i % 3 + 1).put("order/" + i, "paid").toOptional().isPresent()) {
                acknowledged.add("order/" + i);
            }
        }
    }

    private void changeTo(CommandLineLab lab, String minor) throws Exception {
        int before = acknowledged.size();
        assertThat(lab.succeed("restart --binary etcd@" + minor)).contains("the cluster version is " + minor);
        assertThat(lab.succeed("status")).containsPattern("etcd " + minor + ".\\d+ on turtle1, turtle2, turtle3");
        assertThat(acknowledged.size()).isGreaterThan(before);
    }

    @Test
    void noAcknowledgedWriteIsLostOnTheWayUpAndDown() throws Exception {
        assumeInstalled("etcd@3.5", "etcd@3.6", "etcd@3.7");
        try (var lab = new CommandLineLab(folder)) {
            assertThat(lab.succeed("up --engine etcd@3.5")).contains("v2 is on");
            lab.succeed("ctl cluster-health"); // leaves v2 requests in the log
            assertRefused(lab, "restart --binary etcd@3.7", "to 3.6 first");
            var writer = Thread.ofVirtual().name("writer").start(() -> write(lab));
            try {
                changeTo(lab, "3.6");
                assertRefused(lab, "restart --binary etcd@3.5", "downgrade enable 3.5");
                lab.succeed("ctl --command-timeout 60s downgrade enable 3.5");
                changeTo(lab, "3.5");
                changeTo(lab, "3.6");
                changeTo(lab, "3.7");
            } finally {
                isWriting = false;
                writer.join();
            }
            for (int turtle = 1; turtle <= 3; turtle++) {
                var lost = new HashSet<>(acknowledged);
                client(lab, turtle).gateway().keys().under("order/").forEach(it -> lost.remove(it.key()));
                assertThat(lost).isEmpty();
            }
        }
    }

    @Test
    void v2DataIsNamedAndNoV2RequestReachesEtcd36() throws Exception {
        assumeInstalled("etcd@3.5", "etcd@3.6");
        try (var lab = new CommandLineLab(folder)) {
            lab.script("labctl up --engine etcd@3.5; labctl ctl set /shop/shape round; labctl ctl set /_hidden 1");
            assertRefused(lab, "restart --binary etcd@3.6", "v2 data: /shop, /shop/shape");
            lab.succeed("ctl rm --recursive /shop");
            assertThat(lab.run("restart --binary etcd@3.6").output())
                    .contains("v2 data: /_hidden", "No node was upgraded");
            lab.script("labctl restart --set enable-v2=true; labctl ctl rm /_hidden");

            assertThat(lab.succeed("restart turtle2 --binary etcd@3.6")).contains("enable-v2=false");
            assertRefused(lab, "restart turtle1 --set enable-v2=true", "cannot have enable-v2");
            lab.script("labctl replace turtle2; labctl add; labctl restart --binary etcd@3.6; labctl status");
            assertThat(lab.succeed("config")).doesNotContain("SNAPSHOT_COUNT");
        }
    }

    @Test
    void aLabThatBeganOn36IsDowngradedWithoutV2() throws Exception {
        assumeInstalled("etcd@3.5", "etcd@3.6");
        try (var lab = new CommandLineLab(folder)) {
            lab.script("labctl up --engine etcd@3.6 --tls; labctl ctl --command-timeout 60s downgrade enable 3.5");
            assertRefused(lab, "restart --binary etcd@3.5 --set enable-v2=true", "finish the downgrade");
            lab.script("labctl restart turtle1 --binary etcd@3.5; labctl status");
            assertThat(lab.succeed("restart turtle2 turtle3 --binary etcd@3.5")).contains("the cluster version is 3.5");
            assertThat(lab.succeed("status")).contains("enable-v2=false");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"etcd@3.4", "etcd@3.5", "etcd@3.6", "etcd@3.7"})
    void observingALabWritesNothingToItsLog(String version) throws Exception {
        assumeInstalled(version);
        try (var lab = new CommandLineLab(folder)) {
            lab.succeed("up 1 --engine " + version);
            long before = client(lab, 1).status().orThrow().commitIndex();
            lab.script("labctl status; labctl doctor; labctl labs; labctl up");
            var view = lab.start("view --json --for 150s");
            try {
                lab.awaitOutput("\"leader\"");
                assertThat(lab.output()).doesNotContain("unexpected error");
            } finally {
                view.destroy();
                lab.finish(view);
            }
            assertThat(client(lab, 1).status().orThrow().commitIndex()).isEqualTo(before);
        }
    }
}

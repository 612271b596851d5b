package turtlelab.system.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.common.base.Json;
import turtlelab.common.client.MetricSample;
import turtlelab.common.fixture.BuiltPrograms;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.RealComponents;
import turtlelab.features.fixture.CommandLineLab;

/** The real kube-apiserver, controller manager and kubeadm on a lab with default settings. */
@Tag(LongTags.KUBERNETES)
class KubernetesIT {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";

    private final Path programs = RealComponents.kubernetes();
    private CommandLineLab lab;

    @TempDir
    Path folder;

    @BeforeEach
    void create() throws IOException {
        lab = new CommandLineLab(folder);
        lab.export("PATH", programs + ":" + System.getenv("PATH"));
    }

    @AfterEach
    void remove() throws Exception {
        lab.close();
        assertThat(folder.resolve(".lab")).doesNotExist();
    }

    private void start(String labFlags, String kubeFlags) throws Exception {
        lab.succeed("up" + labFlags);
        lab.succeed("kube up --timeout 140" + kubeFlags);
        Json.read(lab.succeed("kube env --json")).forEachEntry((name, value) -> lab.export(name, value.asText()));
    }

    private String raw(String path) throws Exception {
        return lab.script("kubectl get --raw '" + path + "'");
    }

    /** The script's deadline bounds the wait. */
    private void await(String condition) throws Exception {
        lab.script("set +o pipefail; until " + condition + "; do sleep 0.5; done");
    }

    @Test
    void statusShowsThatTheApiserverIsNotReadyWithoutAQuorum() throws Exception {
        start("", "");

        lab.succeed("kill turtle1 turtle2");

        await("labctl status 2>&1 | grep 'kube-apiserver: not ready'");
    }

    @Test
    void listsWatchesAndCompactionWork() throws Exception {
        start("", " -- --etcd-compaction-interval=10s");
        lab.script("for i in 1 2 3 4 5; do kubectl create configmap m$i; done");

        var page = Json.read(raw(MAPS + "?limit=2"));
        lab.script("kubectl delete configmap m3");
        var rest = MAPS + "?continue=" + page.at("/metadata/continue").asText();
        assertThat(Json.read(raw(rest)).findValuesAsText("name")).containsExactly("m3", "m4", "m5");
        assertThat(raw(MAPS
                        + "?watch=1&timeoutSeconds=3&sendInitialEvents=true"
                        + "&allowWatchBookmarks=true"
                        + "&resourceVersionMatch=NotOlderThan"))
                .contains("\"m5\"", "k8s.io/initial-events-end");
        lab.script("kubectl create namespace other");
        assertThat(raw(MAPS)).contains("\"m5\"").doesNotContain("\"m3\"");
        assertThat(MetricSample.parse(raw("/metrics"), "apiserver_watch_cache_consistent_read_total"))
                .anyMatch(it -> it.label("resource").equals("configmaps")
                        && it.label("success").equals("true")
                        && it.label("fallback").equals("false"));
        await("kubectl get --raw '" + rest + "' 2>&1 | grep Expired");
    }

    @Test
    void theApiserverRestartsWith200MegabytesOfSecrets() throws Exception {
        start("", "");
        var bytes = new byte[1_000_000];
        new SplittableRandom(46).nextBytes(bytes);
        var secret = Map.of("metadata", Map.of("generateName", "s"), "data", Map.of("f", bytes));
        Files.writeString(folder.resolve("secret.json"), Json.write(secret));
        lab.script("for i in $(seq 200);"
                + " do kubectl create --raw /api/v1/namespaces/default/secrets -f secret.json >/dev/null; done");

        lab.succeed("kube down");
        lab.succeed("kube up --timeout 140");

        assertThat(lab.script("kubectl get secrets --no-headers")).hasLineCount(200);
        for (var client : List.of("etcdctl --endpoints " + lab.address(1) + ":2379", "labctl ctl")) {
            var size = lab.script(client + " --command-timeout 60s get --prefix /registry/secrets/ | wc -c");
            assertThat(Long.parseLong(size.strip())).isGreaterThan(200_000_000);
        }
        lab.succeed("status");
    }

    @Test
    void objectsSurviveALeaderKillQuorumLossAndRestore() throws Exception {
        start("", "");
        lab.script("kubectl create configmap first; labctl kill leader");
        await("kubectl create configmap second || kubectl get configmap second");

        lab.script("labctl up; labctl kill turtle1 turtle2");
        await("labctl status | grep 'kube-apiserver: not ready'");
        lab.succeed("up");
        await("labctl status | grep 'kube-apiserver: ready'");

        lab.script("labctl ctl --endpoints " + lab.address(1)
                + ":2379 snapshot save backup.db; kubectl create configmap lost");
        lab.script("""
                labctl stop
                for conf in .lab/turtle?/turtled.conf; do
                  . "$conf"
                  rm -r "$ETCD_DATA_DIR"
                  etcdutl snapshot restore backup.db --bump-revision 1000000 --mark-compacted \
                    --name "$ETCD_NAME" --data-dir "$ETCD_DATA_DIR" \
                    --initial-cluster "$ETCD_INITIAL_CLUSTER" \
                    --initial-advertise-peer-urls "$ETCD_INITIAL_ADVERTISE_PEER_URLS"
                done
                labctl start
                """);
        await("kubectl get --raw '" + MAPS + "?resourceVersion=0' | grep first | grep second | grep -v lost");
    }

    @ParameterizedTest
    @ValueSource(strings = {"turtled", "etcd"})
    void controllersRunOnATlsLab(String engine) throws Exception {
        start(" --tls --engine " + engine, " --controllers");

        lab.script("kubectl create deployment web --image none --replicas 2");
        await("[ $(kubectl get pods -o name | wc -l) = 2 ]");
        assertThat(lab.succeed("status")).contains("kube-controller-manager: running");
    }

    private void configureKubeadm(String version, String etcd) throws IOException {
        Files.writeString(folder.resolve("kubeadm.yaml"), """
                apiVersion: kubeadm.k8s.io/v1beta4
                kind: InitConfiguration
                localAPIEndpoint: {advertiseAddress: 192.0.2.1}
                nodeRegistration:
                  {name: localhost, imagePullPolicy: Never, criSocket: "unix:///none"}
                ---
                apiVersion: kubeadm.k8s.io/v1beta4
                kind: ClusterConfiguration
                kubernetesVersion: v%s.0
                etcd: %s
                """.formatted(version, etcd));
    }

    /** Its checks of the host would fail here, so all errors are made warnings. */
    @Test
    void kubeadmAcceptsTheLabAsExternalEtcd() throws Exception {
        configureKubeadm("1.34", "{external: {endpoints: ['" + lab.clientUrl(1) + "']}}");
        var preflight = "KUBEADM_INIT_DRYRUN_DIR=$PWD kubeadm init phase preflight -v1 --dry-run --config kubeadm.yaml"
                + " --ignore-preflight-errors all";
        lab.succeed("up");
        assertThat(lab.script(preflight))
                .contains("validating the external etcd version")
                .doesNotContain("ExternalEtcdVersion");

        lab.succeed("restart --set reported-version=3.4.23");
        assertThat(lab.script(preflight)).contains("ExternalEtcdVersion");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.33", "1.34"})
    void turtledRunsWithTheFlagsAndProbesOfKubeadmsManifest(String version) throws Exception {
        configureKubeadm(version, "{local: {dataDir: %s/data}}".formatted(folder));
        lab.export("KUBEADM_INIT_DRYRUN_DIR", folder.toString());
        var manifest = lab.script("echo \"certificatesDir: $PWD/pki\" >>kubeadm.yaml;"
                        + " for it in ca server peer; do kubeadm init phase certs etcd-$it --config kubeadm.yaml; done;"
                        + " kubeadm init phase etcd local --dry-run --config kubeadm.yaml")
                .replace("192.0.2.1", lab.address(1))
                .replace("127.0.0.1", lab.address(2));
        var flags = Pattern.compile("- (--\\S+)")
                .matcher(manifest)
                .results()
                .map(it -> it.group(1))
                .toList();
        var probes = Pattern.compile("path: (/\\w+z)\\b")
                .matcher(manifest)
                .results()
                .map(it -> it.group(1))
                .toList();
        assertThat(probes).hasSize(3);
        assertThat(flags).anyMatch(it -> it.contains("progress-notify"));

        var node = lab.startScript(
                "exec " + BuiltPrograms.program("node/bin/turtled") + " " + String.join(" ", flags), "log");
        try {
            for (var path : probes) {
                await("cat log; curl -sf " + lab.address(2) + ":2381" + path);
            }
        } finally {
            node.destroyForcibly().waitFor();
        }
    }
}

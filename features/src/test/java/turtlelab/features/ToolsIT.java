package turtlelab.features;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.common.base.Json;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.RealComponents;
import turtlelab.features.fixture.CommandLineLab;

/** Tests {@code labctl tools} against a mirror on loopback. */
class ToolsIT {
    private static final String ARCHIVE = "etcd-v3.5.30-linux-%s.tar.gz"
            .formatted(System.getProperty("os.arch").replace("aarch64", "arm64"));

    @TempDir
    Path folder;

    private CommandLineLab lab;
    private HttpServer server;
    private volatile boolean isCutShort;

    @BeforeEach
    void serve() throws IOException {
        assumeTrue(OS.LINUX.isCurrentOs(), "the archives are built for Linux");
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::send);
        server.start();
        lab = new CommandLineLab(folder);
        lab.export("XDG_CACHE_HOME", folder.resolve("cache").toString());
        lab.export("TURTLE_JAVA_HOME", System.getProperty("java.home"));
        lab.export(
                "TURTLE_TOOLS_MIRROR", "http://127.0.0.1:" + server.getAddress().getPort());
        lab.export("no_proxy", "127.0.0.1");
    }

    @AfterEach
    void stop() throws Exception {
        if (server != null) {
            server.stop(0);
            lab.close();
        }
    }

    private void send(HttpExchange exchange) throws IOException {
        var file = folder.resolve("mirror" + exchange.getRequestURI().getPath());
        var bytes = Files.isRegularFile(file) ? Files.readAllBytes(file) : new byte[1];
        exchange.sendResponseHeaders(Files.isRegularFile(file) ? 200 : 404, bytes.length);
        try (var body = exchange.getResponseBody()) {
            body.write(bytes, 0, isCutShort && file.endsWith(ARCHIVE) ? bytes.length / 2 : bytes.length);
        }
    }

    /** Publishes a release whose etcd only tells its version, after a change to its files. */
    private void publish(String change, String tarOptions) throws Exception {
        lab.script("""
                mkdir -p mirror/v3.5.30 release && cd release
                printf '#!/bin/sh\\necho etcd Version: 3.5.30\\n' >etcd && chmod +x etcd
                %s
                cd .. && tar -czf mirror/v3.5.30/%s %s release
                cd mirror/v3.5.30 && sha256sum *.gz >SHA256SUMS
                """.formatted(change, ARCHIVE, tarOptions));
    }

    private void assertRefused(String command, String message) throws Exception {
        var result = lab.run(command);
        assertThat(result.exitCode()).isNotZero();
        assertThat(result.output()).contains(message);
        assertThat(Objects.requireNonNullElse(
                        folder.resolve("cache/turtlelab/tools").toFile().list(), new String[0]))
                .isSubsetOf(".lock");
    }

    @Test
    void aReleaseIsInstalledOnlyWithConsentThenListedAndRemoved() throws Exception {
        publish("", "");
        assertRefused("tools install etcd@3.5", "--yes");
        assertRefused("up --engine etcd@3.5.29", "labctl tools install etcd@3.5.29");

        assertThat(lab.succeed("tools install etcd@3.5 --yes")).contains("downloading http://");

        assertThat(Json.read(lab.succeed("tools --json")).at("/0/folder").asText())
                .endsWith("etcd-3.5.30");
        assertThat(lab.succeed("tools remove etcd")).contains("Removed etcd@3.5.30");
        assertThat(lab.succeed("tools list --json")).doesNotContain("true");
        assertThat(lab.succeed("tools install etcd --from mirror/v3.5.30/" + ARCHIVE))
                .contains("installed etcd-3.5.30")
                .doesNotContain("downloading");
    }

    @Test
    void aBadDownloadLeavesNothing() throws Exception {
        publish("", "");
        assertRefused("tools install etcd@3.5.99 --yes", "check the version");
        assertRefused("tools install etcd@2.3 --yes", "3.4 to 3.7");
        isCutShort = true;
        assertRefused("tools install etcd --yes", "cannot get " + ARCHIVE);
        isCutShort = false;
        lab.script("echo more >>mirror/v3.5.30/" + ARCHIVE);
        assertRefused("tools install etcd --yes", "its SHA-256 is");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "touch evil | -P --transform s,evil,../../../evil, | paths outside its folder",
                "ln -s /tmp link | '' | it has links",
                "sed -i s/5.30/5.3/ etcd | '' | it is not etcd-3.5.30",
                "chmod -x etcd | '' | does not run on this system"
            })
    void aBadArchiveLeavesNothing(String change, String tarOptions, String message) throws Exception {
        publish(change, tarOptions);

        assertRefused("tools install etcd --yes", message);
    }

    @Test
    @Tag(LongTags.ETCD_35)
    void upDownloadsTheNamedVersionAndEnvSelectsItsClient() throws Exception {
        publish("cp " + RealComponents.etcd35() + "/* .", "");
        lab.export("TURTLE_TOOLS_DOWNLOAD", "yes");

        assertThat(lab.script("""
                                labctl up 1 --engine etcd@3.5
                                eval "$(labctl env)"
                                command -v etcdctl
                                etcdctl endpoint status
                                """)).contains("installed etcd-3.5.30", "tools/etcd-3.5.30/etcdctl", ", 3.5.30, ");
    }

    @Test
    @Tag(LongTags.KUBERNETES)
    void kubeUpDownloadsItsPrograms() throws Exception {
        lab.export("TURTLE_TOOLS_DOWNLOAD", "yes");

        assertThat(lab.script("""
files=mirror/v1.34.3/bin/linux/amd64 && mkdir -p $files
for name in kube-apiserver kube-controller-manager kubectl; do
    cp %s/$name $files
    sha256sum <$files/$name | cut -c 1-64 | tr -d '\\n' >$files/$name.sha256
done
labctl up 1 && labctl kube up --port 16443
eval "$(labctl kube env)"
kubectl create configmap pond
""".formatted(RealComponents.kubernetes())))
                .contains("installed kubernetes-1.34", "configmap/pond created");
    }
}

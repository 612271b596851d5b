package turtlelab.system.releases;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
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
import turtlelab.common.base.StdStreams;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.RealComponents;
import turtlelab.features.fixture.CommandLineLab;
import turtlelab.labctl.tools.Platform;
import turtlelab.labctl.tools.ToolCache;
import turtlelab.labctl.tools.ToolInstaller;
import turtlelab.labctl.tools.ToolVersion;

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

    /** The files that each version's release script packs. */
    @ParameterizedTest
    @CsvSource({
        "3.4.45, etcd etcdctl, ln -s docs.md",
        "3.5.30, etcd etcdctl etcdutl, touch",
        "3.6.13, etcd etcdctl etcdutl, touch",
        "3.7.1, etcd etcdctl etcdutl, touch"
    })
    void onlyTheProgramsOfAReleaseAreInstalled(String version, String programs, String makeReadme) throws Exception {
        lab.script("""
            version=%s archive=%s
            top=${archive/.tar.gz}
            mkdir -p mirror/v$version $top/Documentation/dev-guide && cd $top
            for name in %s; do
                printf '#!/bin/sh\\necho etcd Version: %%s\\n' $version >$name && chmod +x $name
                touch README-$name.md
            done
            mv README-etcd.md README.md && touch READMEv2-etcdctl.md Documentation/docs.md
            %s Documentation/README.md
            cd ../mirror/v$version && tar -C ../.. -czf $archive $top && sha256sum $archive >SHA256SUMS
            """.formatted(version, ARCHIVE.replace("3.5.30", version), programs, makeReadme));

        lab.succeed("tools install --yes etcd@" + version.substring(0, 3));

        assertThat(folder.resolve("cache/turtlelab/tools/etcd-" + version)
                        .toFile()
                        .list())
                .containsExactlyInAnyOrder(programs.split(" ", -1));
    }

    @Test
    void aReleaseForAnotherPlatformIsKeptApartAndNotRun() throws Exception {
        publish("echo false >>etcd", "");
        lab.script("cd mirror/v3.5.30 && mv *.gz etcd-v3.5.30-linux-s390x.tar.gz && sha256sum *.gz >SHA256SUMS");
        var environment = Map.of("XDG_CACHE_HOME", folder.toString(), ToolInstaller.CONSENT, "yes");
        var silent = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
        var installer = new ToolInstaller(
                environment,
                new StdStreams(InputStream.nullInputStream(), silent, silent),
                new Platform("linux", "s390x"));

        assertThat(installer.install(
                        ToolVersion.parse("etcd@3.5.30"),
                        folder.resolve("mirror").toString()))
                .isTrue();
        assertThat(folder.resolve("turtlelab/tools/linux-s390x/etcd-3.5.30/etcd"))
                .exists();
        assertThat(ToolCache.of(environment).list()).isEmpty();
    }

    @Test
    void removingTheReleaseOfALabWarns() throws Exception {
        publish("", "");
        lab.succeed("tools install etcd --from " + folder.resolve("mirror").toUri());
        assertThat(lab.run("up 1 --engine etcd@3.5 --relay none").output()).contains("died right after its start");

        assertThat(lab.succeed("tools remove etcd")).contains("warning: the lab in", "runs etcd@3.5.30");
    }

    @Test
    void aFolderWithoutTheReleaseIsRefusedBeforeAnyDownload() throws Exception {
        publish("", "");
        lab.script("touch release/SHA256SUMS release/kube-apiserver.sha256");

        assertRefused("tools install etcd --from release", "release has no " + ARCHIVE);
        assertRefused("tools install kubernetes --from release", "release has no kube-apiserver");
    }

    @Test
    void aBadDownloadLeavesNothing() throws Exception {
        publish("", "");
        assertRefused("tools install etcd@3.5.99 --yes", "check the version");
        assertRefused("tools install etcd@2.3 --yes", "3.4 and later");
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
                "ln -s etcd etcdctl | '' | its etcdctl is a link",
                "mv etcd other | '' | it has no etcd",
                "sed -i s/5.30/5.3/ etcd | '' | it is not etcd-3.5.30",
                "echo false >>etcd | '' | does not run on this system"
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

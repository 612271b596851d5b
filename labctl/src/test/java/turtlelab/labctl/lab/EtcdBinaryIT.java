package turtlelab.labctl.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.common.base.EtcdVersion;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.tools.Platform;

/** Versions that are not packaged here, as scripts that report them. */
class EtcdBinaryIT {
    @TempDir
    Path folder;

    private EtcdBinary etcd(String version) throws IOException {
        var file = Files.writeString(folder.resolve(version), "#!/bin/sh\necho etcd Version: " + version + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
        return EtcdBinary.inspect(file, new LocalShell(TestTimeouts.ofSeconds(30)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.3.27", "2.3.8", "unknown"})
    void anUnsupportedVersionIsNamed(String version) {
        assertThatThrownBy(() -> etcd(version)).hasMessageContaining("is etcd " + version + ", and labs support");
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.40.0-alpha.0", "4.0.0"})
    void aNewerVersionRunsWithAWarning(String version) throws IOException {
        var program = etcd(version).path().toString();
        try (var driver = new RecordingDriver()) {
            TestLabs.writeFile(folder, TestNetwork.allocate(), 1);

            var up = LabctlRun.labctl(folder, driver, "up", "--binary", program);

            assertThat(up.exitCode()).as(up.err()).isZero();
            assertThat(up.err()).containsOnlyOnce("warning: etcd " + version + " is newer than");
        }
    }

    @Test
    void etcd36GetsADerCrl() throws IOException {
        var conf = new NodeConf(Map.of("ETCD_PEER_CRL_FILE", "/n/tls/crl.pem"));

        assertThat(etcd("3.6.6").environment(conf)).isEqualTo(Map.of("ETCD_PEER_CRL_FILE", "/n/tls/crl.der"));
    }

    private LabEngine mixedLab(String first, String second) throws IOException {
        var yaml = "nodes: [{binary: '%s'}, {binary: '%s'}]"
                .formatted(etcd(first).path(), etcd(second).path());
        return LiveLab.on(LabFile.parse("lab.yaml", yaml), new LabFolder(folder.resolve(".lab")))
                .engine();
    }

    private static Map<String, String> launchFirst(LabEngine engine, Map<String, String> settings) {
        return engine.prepareLaunch(engine.live().spec().nodes().getFirst(), new NodeConf(settings))
                .environment();
    }

    @Test
    void v2IsOnUnlessANodeRunsAnEtcdWithoutIt() throws IOException {
        assertThat(launchFirst(mixedLab("3.5.30", "3.4.45"), Map.of())).containsEntry("ETCD_ENABLE_V2", "true");

        var mixed = mixedLab("3.5.30", "3.6.13");
        assertThat(launchFirst(mixed, Map.of())).doesNotContainKey("ETCD_ENABLE_V2");
        assertThat(mixed.explainMissingV2()).contains("etcd 3.6 and later have no v2 API");
        assertThatThrownBy(() -> launchFirst(mixed, Map.of("ETCD_ENABLE_V2", "true")))
                .hasMessageContaining("turtle1 cannot have enable-v2");
    }

    @Test
    void aNewLabCannotSkipAMinorVersion() throws IOException {
        var engine = mixedLab("3.5.30", "3.7.1");
        assertThatThrownBy(() -> engine.checkSettings(List.of())).hasMessageContaining("3.5 and 3.7 cannot form");
    }

    @Test
    void aBootstrapSettingIsCheckedToo() throws IOException {
        var engine = mixedLab("3.7.1", "3.7.1");
        var rejection = "case $* in *--discovery=*) echo flag provided but not defined: -discovery >&2; exit 2;; esac";
        Files.writeString(folder.resolve("3.7.1"), rejection, StandardOpenOption.APPEND);

        assertThatThrownBy(() -> launchFirst(engine, Map.of("ETCD_DISCOVERY", "http://127.0.0.1:8087/a")))
                .hasMessageContainingAll("etcd 3.7.1 rejects a setting", "-discovery");
    }

    @Test
    void aNodesBinaryOverridesTheLabs() {
        var lab = LabFile.parse("lab.yaml", "binary: old/etcd\nnodes: [a, {binary: new/etcd}, c]\n");

        assertThat(lab.engine()).isEqualTo(Engine.ETCD);
        assertThat(lab.nodes().stream().flatMap(it -> lab.binary(it).stream()))
                .containsExactly("old/etcd", "new/etcd", "old/etcd");
    }

    @Test
    void theEngineOfALabFileMayNameAVersion() {
        var lab = LabFile.parse("lab.yaml", "driver: vagrant\nengine: etcd@3.5\n");
        var location =
                LiveLab.on(lab, new LabFolder(folder.resolve(".lab"))).driver().location(lab.node("turtle1"));

        assertThat(lab.binary(lab.node("turtle3"))).contains("etcd@3.5");
        assertThat(location.conf()).hasToString("/etc/etcd/etcd.conf");
        assertThat(location.data()).hasToString("/var/lib/etcd");
        assertThatThrownBy(() -> LabFile.parse("lab.yaml", "engine: etcd@3.3"))
                .hasMessageContaining("lab.yaml:1: engine: etcd@3.3: labs support");
        assertThatThrownBy(() -> LabFile.parse("lab.yaml", "engine: etcd@3.5\nbinary: etcd@3.6"))
                .hasMessageContaining("lab.yaml:2: binary:");
    }

    @Test
    void theMachinesOfAnotherPlatformGetTheirOwnBuild() throws IOException {
        var guests = new Platform("linux", "s390x");
        var programs = ProgramLocator.ofThisMachine(Map.of("XDG_CACHE_HOME", folder.toString()));
        var release = Files.createDirectories(folder.resolve("turtlelab/tools/linux-s390x/etcd-3.6.13"));

        assertThat(programs.etcdFor(guests, Optional.of("etcd@3.6")))
                .isEqualTo(new EtcdBinary(release.resolve("etcd"), EtcdVersion.of("3.6.13")));
        assertThatThrownBy(() -> programs.etcdFor(guests, Optional.empty()))
                .hasMessageContaining("tools install etcd@3.5 --for-machines");
        assertThatThrownBy(() -> programs.etcdFor(guests, Optional.of("bin/etcd")))
                .hasMessageContaining("name a version");
    }
}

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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Versions that are not packaged here, as scripts that report them. */
class EtcdBinaryIT {
    @TempDir
    Path folder;

    private EtcdBinary etcd(String version) throws IOException {
        var file = Files.writeString(folder.resolve(version), "#!/bin/sh\necho etcd Version: " + version + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
        return EtcdBinary.inspect(file);
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.3.27", "3.8.0", "3.40.1"})
    void anUnsupportedVersionIsNamed(String version) {
        assertThatThrownBy(() -> etcd(version)).hasMessageContaining("is etcd " + version + ", and labs support");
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
}

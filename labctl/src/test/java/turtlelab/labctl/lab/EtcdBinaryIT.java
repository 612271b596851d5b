package turtlelab.labctl.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
    void etcd36GetsNoV2FlagAndADerCrl() throws IOException {
        var conf = new NodeConf(Map.of("ETCD_PEER_CRL_FILE", "/n/tls/crl.pem"));

        assertThat(etcd("3.6.6").environment(conf)).isEqualTo(Map.of("ETCD_PEER_CRL_FILE", "/n/tls/crl.der"));
        assertThat(etcd("3.5.30").environment(conf)).containsEntry("ETCD_ENABLE_V2", "true");
    }

    @ParameterizedTest
    @CsvSource({
        "4,3.5.30,true,possible",
        "5,3.6.6,false,possible",
        "6,3.7.1,false,possible",
        "4,3.6.6,false,to 3.5 first",
        "5,3.6.6,true,enable-v2=false",
        "5,3.4.23,false,restore a snapshot",
        "6,3.5.30,false,downgrade enable 3.5"
    })
    void aStepThatEtcdCannotTakeNamesTheWayAround(int cluster, String next, boolean v2, String expected)
            throws IOException {
        assertThat(LabEngine.obstacle(cluster, etcd(next), v2).orElse("possible"))
                .contains(expected);
    }

    @Test
    void aNodesBinaryOverridesTheLabs() {
        var lab = LabFile.parse("lab.yaml", "binary: old/etcd\nnodes: [a, {binary: new/etcd}, c]\n");

        assertThat(lab.engine()).isEqualTo(Engine.ETCD);
        assertThat(lab.nodes().stream().flatMap(it -> lab.binary(it).stream()))
                .containsExactly("old/etcd", "new/etcd", "old/etcd");
    }
}

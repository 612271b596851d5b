package turtlelab.system.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.FileTree;
import turtlelab.features.fixture.GoldenFiles;
import turtlelab.labctl.cli.Labctl;
import turtlelab.labctl.provider.LabFinder;

/** The records of version 0.3.0 for five machines with etcd, of which Vagrant has moved one forwarded port. */
class VagrantCompatibilityTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theMachinesAreFoundWhetherOrNotLabctlHasAdoptedThem(boolean isAdopted, @TempDir Path folder)
            throws IOException {
        GoldenFiles.unpack(GoldenFiles.path("dc4735ab", "vagrant.zip"), folder);
        if (isAdopted) {
            Files.delete(folder.resolve("lab.yaml"));
        } else {
            FileTree.remove(folder.resolve(".lab"));
        }

        var lab = LabFinder.in(Labctl.session(Map.of(), folder)).existing();

        var nodes = lab.spec().nodes();
        assertThat(lab.spec().driver()).isEqualTo("vagrant");
        assertThat(nodes).map(NodeSpec::vm).hasSize(5).startsWith("10.7.0.2").endsWith("10.7.0.6");
        assertThat(nodes).map(lab::endpoint).startsWith("http://127.0.0.1:23792", "http://127.0.0.1:2250");
        assertThat(lab.spec().binary(nodes.getLast())).contains("etcd@3.5");
        assertThat(lab.driver().location(nodes.getLast()).data()).hasToString("/var/lib/etcd");
        assertThat(lab.driver().location(nodes.getLast()).conf()).hasToString("/etc/etcd/etcd.conf");
    }
}

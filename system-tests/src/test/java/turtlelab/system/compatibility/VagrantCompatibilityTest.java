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

/** The records that earlier versions kept in a Vagrant folder. */
class VagrantCompatibilityTest {
    /** Version 0.3.0 with five machines that run etcd. Vagrant has moved one forwarded port. */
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

    /** Version 0.4.0 with the second lab of a host, which has a network of its own and higher ports. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSecondLabKeepsItsPorts(boolean isAdopted, @TempDir Path folder) throws IOException {
        GoldenFiles.unpack(GoldenFiles.path("9f0e8fd0", "vagrant.zip"), folder);
        if (!isAdopted) {
            FileTree.remove(folder.resolve(".lab"));
        }
        // Without this file, the port follows from the folder's offset.
        Files.delete(folder.resolve(".vagrant/machines/turtle3/virtualbox/endpoints.json"));

        var lab = LabFinder.in(Labctl.session(Map.of(), folder)).existing();

        var nodes = lab.spec().nodes();
        assertThat(lab.spec().driver()).isEqualTo("vagrant");
        assertThat(nodes).map(NodeSpec::vm).containsExactly("10.0.0.2", "10.0.0.3", "10.0.0.4");
        assertThat(nodes)
                .map(lab::endpoint)
                .containsExactly("http://127.0.0.1:23812", "http://127.0.0.1:23813", "http://127.0.0.1:23814");
    }
}

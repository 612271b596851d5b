package turtlelab.labctl.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.local.LocalDriver;
import turtlelab.labctl.fixture.TestLabs;

/** Tests that a node's data is found by its settings, and that nothing else is moved or deleted. */
class NodeDataIT {
    @TempDir
    Path folder;

    private final NodeSpec node = TestLabs.nodes(TestNetwork.allocate(), 1).getFirst();

    private LiveLab create(String name) {
        var state = new LabFolder(folder.resolve(name).resolve(".lab"));
        var lab = new LiveLab(
                TestLabs.threeTurtles().withNodes(List.of(node)),
                state,
                new LocalDriver(state.path()),
                TestLabs.surroundings(folder));
        lab.create(List.of(node), _ -> {});
        lab.provision(node, BootstrapConfig.newCluster(lab.spec(), lab.driver()));
        return lab;
    }

    private Path write(String name, String text) throws IOException {
        var file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    @Test
    void oneCopyOfMovedDataIsKeptAndTheUsersFilesStay() throws IOException {
        var lab = create("lab");
        lab.settings(node)
                .write(lab.conf(node)
                        .with(NodeConf.DATA_DIR, Optional.of(folder + "/my data"))
                        .with(NodeConf.WAL_DIR, Optional.of(folder + "/log")));
        var own = List.of(write("my data/notes", ""), write("log/notes", ""));
        var data = NodeData.of(lab, node);

        for (var text : List.of("first", "second")) {
            write("my data/member/snap/db", text);
            write("log/" + text + ".wal", text);
            assertThat(data.hasWal()).isTrue();
            assertThat(data.setAside()).isTrue();
            assertThat(data.hasWal() || data.hasDatabase()).isFalse();
        }
        assertThat(data.setAside()).isFalse();
        data.delete();

        var copy = data.oldCopy().onHost().resolve("member");
        assertThat(copy.resolve("snap/db")).hasContent("second");
        assertThat(copy.resolve("wal").toFile().list()).containsExactly("second.wal");
        assertThat(own).allMatch(Files::exists);
    }

    @Test
    void aCopiedLabLeavesTheDataOfTheOriginalAlone() throws IOException {
        var copy = create("copy");
        copy.settings(node).write(create("original").conf(node));
        var database = write("original/.lab/turtle1/data/member/snap/db", "keys");

        NodeData.of(copy, node).delete();

        assertThat(database).exists();
        assertThat(copy.settings(node).readEdits()).isEmpty();
    }
}

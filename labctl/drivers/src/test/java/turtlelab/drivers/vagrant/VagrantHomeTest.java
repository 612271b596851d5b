package turtlelab.drivers.vagrant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.Json;
import turtlelab.drivers.exec.FileTree;

/** Which folder owns a machine after copies and moves, and which labs another folder sees. */
class VagrantHomeTest {
    private static final String MACHINE = "/.vagrant/machines/turtle1/libvirt/";

    @TempDir
    Path root;

    private void write(String name, String text) throws IOException {
        Files.createDirectories(root.resolve(name).resolveSibling(""));
        Files.writeString(root.resolve(name), text);
    }

    /** The records of a machine that Vagrant has last used in the folder {@code origin}. */
    private void writeLab(String folder, String id, String origin) throws IOException {
        write(folder + MACHINE + "id", id);
        write(folder + MACHINE + "vagrant_cwd", root.resolve(origin).toString());
        write(folder + "/.vagrant/turtlelab.json", "{}");
    }

    private VagrantHome home() {
        return new VagrantHome(root.resolve("home"));
    }

    private void open(String folder) {
        home().checkOwnership(new VagrantFolder(root.resolve(folder)));
    }

    @Test
    void aCopyIsRefusedAndTheOriginalIsNot() throws IOException {
        writeLab("course", "1", "course");
        writeLab("friday", "1", "course");

        assertThatThrownBy(() -> open("friday")).hasMessageContaining("copy of " + root.resolve("course"));
        assertThatCode(() -> open("course")).doesNotThrowAnyException();
    }

    @Test
    void aMovedFolderIsAdoptedEvenIfANewLabHasItsOldPath() throws IOException {
        writeLab("course", "2", "course");
        writeLab("old", "1", "course");

        assertThatCode(() -> open("old")).doesNotThrowAnyException();
    }

    @Test
    void aCopyOfAMovedFolderIsRefusedUntilThatFolderIsGone() throws IOException {
        writeLab("moved", "1", "course");
        open("moved");
        writeLab("copy", "1", "course");

        assertThatThrownBy(() -> open("copy")).hasMessageContaining("copy of " + root.resolve("moved"));
        FileTree.remove(root.resolve("moved"));
        assertThatCode(() -> open("copy")).doesNotThrowAnyException();
    }

    @Test
    void aLinkToTheFolderIsNoCopy() throws IOException {
        writeLab("course", "1", "course");
        Files.createSymbolicLink(root.resolve("link"), root.resolve("course"));

        assertThatCode(() -> open("link")).doesNotThrowAnyException();
    }

    @Test
    void aMovedLabIsSeenWhileVagrantListsItsMachine() throws IOException {
        var origin = root.resolve("course");
        var claim = Map.of("folder", origin.toString(), "index_uuid", "a", "provider", "libvirt", "prefix", "10.7.0");
        write("home/data/turtlelab/1.json", Json.write(claim));
        var second = new VagrantFolder(root.resolve("second"));
        assertThat(home().findOthers(second)).isEmpty();

        write("home/data/machine-index/index", "{\"machines\":{\"a\":{\"vagrantfile_path\":\"gone\"}}}");
        writeLab("moved", "1", "course");

        assertThat(home().findOthers(second)).containsExactly(new VagrantHome.OtherLab(origin, "libvirt", "10.7.0"));
        assertThat(home().findOthers(new VagrantFolder(root.resolve("moved")))).isEmpty();
    }

    @Test
    void aMachineOfTheUserIsNoNode() throws IOException {
        writeLab("course", "1", "course");
        write("course" + MACHINE + "not-a-node", "{}");

        var folder = new VagrantFolder(root.resolve("course"));
        assertThat(folder.hasLab()).isFalse();
        assertThat(folder.hasEnded()).isTrue();
    }
}

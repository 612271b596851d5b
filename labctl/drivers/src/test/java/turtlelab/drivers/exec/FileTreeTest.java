package turtlelab.drivers.exec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class FileTreeTest {
    @TempDir
    Path folder;

    @Test
    void everythingBelowIsRemovedAndNothingThatALinkLeadsTo() throws Exception {
        var kept = Files.writeString(folder.resolve("kept"), "data");
        var tree = Files.createDirectories(folder.resolve("tree/a/b"));
        Files.writeString(tree.resolve("c"), "data");
        Files.createSymbolicLink(tree.resolve("link"), folder);
        FileTree.remove(folder.resolve("tree"));
        assertThat(folder).isDirectoryContaining(kept::equals);
        assertThat(folder.resolve("tree")).doesNotExist();
    }

    @Test
    void aMissingDirectoryIsIgnored() {
        FileTree.remove(folder.resolve("nothing"));
        assertThat(folder.resolve("nothing")).doesNotExist();
    }

    @Test
    @Timeout(60)
    void aDirectoryIsRemovedDespiteAConcurrentWriter() throws Exception {
        var kept = Files.createDirectory(folder.resolve("kept"));
        for (int i = 0; i < 2000; i++) { // deleting them gives the writer time to interfere
            Files.createFile(kept.resolve("a" + i));
        }
        var story = Files.createFile(kept.resolve("story"));
        var writer = new FutureTask<>(() -> rewrite(story));
        Thread.ofPlatform().daemon().start(writer);

        FileTree.remove(kept);

        var _ = writer.get();
        assertThat(kept).doesNotExist();
    }

    /** Returns whether the folder was still there. */
    private static boolean rewrite(Path file) throws IOException {
        while (Files.exists(file)) {
            Thread.onSpinWait();
        }
        try {
            Files.createFile(file);
            return true;
        } catch (NoSuchFileException _) {
            return false;
        }
    }
}

package turtlelab.node.app.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.node.app.TestNode;

/** A member refuses to start when its files show that it has lost data. */
class DamagedDataDirIT {
    private static final TestNetwork NETWORK = TestNetwork.allocate();

    @TempDir
    private Path directory;

    private TestNode node;
    private Path member;

    @BeforeEach
    void writeAKey() throws Exception {
        node = new TestNode(directory, NETWORK, 1);
        member = node.directory().resolve("member");
        write(node, "first");
    }

    @AfterEach
    void close() throws Exception {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"wal/*.wal", "wal/*", "state.mv", "{wal/*,state.mv}", "{wal/*,identity}"})
    void missingFilesAreRefused(String glob) throws Exception {
        delete(glob);
        assertRefused();
    }

    @ParameterizedTest
    @ValueSource(strings = {"wal/*.wal", "state.mv", "identity"})
    void emptiedFilesAreRefused(String glob) throws Exception {
        for (var file : files(member, glob)) {
            Files.write(file, new byte[0]);
        }
        assertRefused();
    }

    @ParameterizedTest
    @ValueSource(strings = {"wal/*", "state.mv", "identity"})
    void filesOfAnotherMemberAreRefused(String glob) throws Exception {
        var other = new TestNode(directory, NETWORK, 2);
        write(other, "other");
        copy(other.directory().resolve("member"), glob, member);
        assertRefused();
    }

    @Test
    void anOlderWalIsRefused() throws Exception {
        rollBack("wal/*", "second");
        assertRefused();
    }

    @Test
    void anOlderStateIsBroughtUpToDateFromTheWal() throws Exception {
        rollBack("state.mv", "second");
        assertServes("second");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aMissingSegmentIsRefusedWhenTheStateLacksItsEntries(int segment) throws Exception {
        rollBack("state.mv", "x".repeat(1_100_000));
        Files.delete(files(member, "wal/*.wal").get(segment));
        assertRefused();
    }

    @Test
    void forceNewClusterRecoversTheStateWithoutAWal() throws Exception {
        delete("wal/*");
        assertServes("first", "--force-new-cluster");
        assertServes("first");
    }

    @Test
    void forceNewClusterRecoversACompleteWalWithoutTheState() throws Exception {
        delete("state.mv");
        assertServes("first", "--force-new-cluster");
        assertServes("first");
    }

    @Test
    void aMemberWithoutFsyncStartsWithWhatIsLeft() throws Exception {
        rollBack("wal/*", "second");
        assertServes("second", "--unsafe-no-fsync");
    }

    @Test
    void aFirstStartThatEndedAfterWritingTheIdentityIsResumed() throws Exception {
        delete("{wal/*,state.mv,last-segment}");
        write(node, "second");
    }

    /** Twice, since the first attempt must not create files that hide the damage. */
    private void assertRefused() throws IOException {
        var before = DataDirImage.of(member);
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> node.start(node.entry())).hasMessageContaining("labctl replace");
        }
        assertThat(DataDirImage.of(member).differencesTo(before)).isEmpty();
    }

    private void assertServes(String value, String... flags) throws Exception {
        try (var running = node.start(node.entry(), flags)) {
            running.awaitHealth();
            assertThat(running.get("key")).contains(value);
        }
    }

    /** Writes a value, then puts these files back as they were before. */
    private void rollBack(String glob, String value) throws Exception {
        var older = directory.resolve("older");
        copy(member, glob, older);
        write(node, value);
        copy(older, glob, member);
    }

    private static void write(TestNode stopped, String value) throws Exception {
        try (var running = stopped.start(stopped.entry())) {
            running.awaitHealth();
            assertThat(running.put("key", value)).isTrue();
        }
    }

    private void delete(String glob) throws IOException {
        for (var file : files(member, glob)) {
            Files.delete(file);
        }
    }

    private static void copy(Path from, String glob, Path to) throws IOException {
        Files.createDirectories(to.resolve("wal"));
        for (var file : files(from, glob)) {
            Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private static List<Path> files(Path root, String glob) throws IOException {
        var matcher = root.getFileSystem().getPathMatcher("glob:" + glob);
        try (var all = Files.walk(root)) {
            return all.filter(file -> matcher.matches(root.relativize(file)))
                    .sorted()
                    .toList();
        }
    }
}

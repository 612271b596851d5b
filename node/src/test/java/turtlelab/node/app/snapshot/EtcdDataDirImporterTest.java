package turtlelab.node.app.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.node.discovery.DataDir;
import turtlelab.node.discovery.DataDirValidator;
import turtlelab.node.snapshot.SnapshotFixtures;
import turtlelab.node.snapshot.etcd.RestoredEtcdLog;
import turtlelab.node.state.ReplicatedState;
import turtlelab.node.storage.Storage;

/**
 * The archive has member b of three as etcd's tools restored it from {@link SnapshotFixtures#ETCD},
 * by etcdutl with a bump of a billion, and a directory on which etcd then ran. The zeros at the end
 * of each WAL are cut.
 */
class EtcdDataDirImporterTest {
    @TempDir
    Path folder;

    @BeforeEach
    void unpack() throws IOException {
        SnapshotFixtures.unpack("etcd-restored.zip", folder);
    }

    private static void run(Path data) throws IOException {
        new EtcdDataDirImporter(data, data.resolve("member/wal")).run();
    }

    private static Map<String, String> contents(Path root) throws IOException {
        var contents = new TreeMap<String, String>();
        try (var files = Files.walk(root)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                contents.put(
                        root.relativize(file).toString(),
                        HexFormat.of().toHexDigits(Arrays.hashCode(Files.readAllBytes(file))));
            }
        }
        return contents;
    }

    /** Returns the revision. */
    private static long assertImported(Path data, Path wal) throws IOException {
        assertThat(data.toFile().list()).containsExactly("member");
        try (var directory = DataDir.open(data)) {
            var identity = directory.identity().orElseThrow();
            assertThat(List.of(identity.cluster().hex(), identity.member().hex(), identity.name()))
                    .containsExactly("47f3abf922bd13b0", "1e9383dd2d874edd", "b");
            assertThat(identity.initialMembers()).hasSize(3);
            new DataDirValidator(identity, directory, wal, DataDirValidator.Policy.STRICT).check();
            try (var storage = Storage.open(directory.member().resolve("state.mv"))) {
                return ReplicatedState.open(storage).kv().revision();
            }
        }
    }

    @Test
    void theMemberKeepsItsIdsItsRevisionAndEtcdsFiles() throws IOException {
        var plain = folder.resolve("etcdctl-3.4");
        var bumped = folder.resolve("etcdutl-3.5");
        var before = contents(bumped.resolve("member"));

        run(plain);
        run(bumped);
        run(bumped);

        assertThat(assertImported(bumped, bumped.resolve("member/wal")))
                .isEqualTo(assertImported(plain, plain.resolve("member/wal")) + 1_000_000_000);
        assertThat(contents(bumped.resolve("member/etcd"))).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void theNextStartFinishesAnInterruptedImport(int renames) throws IOException {
        var data = folder.resolve("etcdutl-3.5");
        var before = contents(data.resolve("member"));
        run(data);
        Files.move(data.resolve("member"), data.resolve("member.imported"));
        if (renames < 2) {
            Files.move(data.resolve("member.imported/etcd"), data.resolve("member"));
        }
        if (renames < 1) {
            Files.move(
                    data.resolve("member.imported"),
                    Files.createDirectory(data.resolve("member.importing")).resolve("member"));
        }

        run(data);

        assertImported(data, data.resolve("member/wal"));
        assertThat(contents(data.resolve("member/etcd"))).isEqualTo(before);
    }

    @Test
    void aRestoreThatReplacedTheSourceOfAnInterruptedImportIsServed() throws IOException {
        var data = folder.resolve("etcdctl-3.4");
        run(data);
        Files.move(data.resolve("member"), data.resolve("member.imported"));
        Files.move(data.resolve("member.imported/etcd"), folder.resolve("replaced"));
        Files.move(folder.resolve("etcdutl-3.5/member"), data.resolve("member"));

        run(data);

        assertThat(assertImported(data, data.resolve("member/wal")))
                .as("the bumped revision")
                .isGreaterThan(1_000_000_000);
    }

    @Test
    void aRestoreBesideAnAlmostFinishedImportIsRefusedUnchanged() throws IOException {
        var data = folder.resolve("etcdctl-3.4");
        run(data);
        Files.move(data.resolve("member"), data.resolve("member.imported"));
        Files.move(folder.resolve("etcdutl-3.5/member"), data.resolve("member"));
        var before = contents(data);

        assertThatThrownBy(() -> run(data)).hasMessageContainingAll("member.imported", "move away");

        assertThat(contents(data)).isEqualTo(before);
    }

    @Test
    void aWalElsewhereIsReplacedAndKept() throws IOException {
        var data = folder.resolve("etcdutl-3.5");
        var wal = Files.move(data.resolve("member/wal"), folder.resolve("wal"));
        var before = contents(wal);

        new EtcdDataDirImporter(data, wal).run();
        Files.move(data.resolve("member"), data.resolve("member.imported")); // as after a crash
        new EtcdDataDirImporter(data, wal).run();

        assertImported(data, wal);
        assertThat(contents(data.resolve("member/etcd/outer-wal"))).isEqualTo(before);
    }

    @Test
    void aDirectoryWithLaterWritesIsRefusedUnchanged() throws IOException {
        var data = folder.resolve("has-run");
        var before = contents(data);

        assertThatThrownBy(() -> run(data)).hasMessageContainingAll("may hold later writes", "snapshot restore");

        assertThat(contents(data)).isEqualTo(before);
    }

    @Test
    void aDamagedWalIsRefusedOrMeansTheSame() throws IOException {
        var whole = Files.readAllBytes(folder.resolve("etcdutl-3.5/member/wal").resolve(RestoredEtcdLog.SEGMENT));
        var expected = RestoredEtcdLog.read(new ByteArrayInputStream(whole));
        var random = new Random(62);
        int refused = 0;
        for (int i = 0; i < 2000; i++) {
            var damaged = whole.clone();
            damaged[random.nextInt(600)] ^= (byte) (1 << random.nextInt(8));
            try {
                assertThat(RestoredEtcdLog.read(new ByteArrayInputStream(damaged)))
                        .isEqualTo(expected);
            } catch (IOException _) {
                refused++;
            }
        }
        assertThat(refused).isGreaterThan(1000);
    }
}

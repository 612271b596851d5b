package turtlelab.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.common.fixture.ThoroughMode;
import turtlelab.node.auth.PasswordHasher;
import turtlelab.node.state.ReplicatedState;
import turtlelab.node.storage.StateSnapshotSink;

/** Tests with intact and damaged files of real etcd, and with files that are not snapshots. */
class SnapshotFileTest {
    private static final int PAGE = 4096;

    @TempDir
    private Path folder;

    @Test
    void itsNumbersAreThoseThatEtcdctlPrints() throws IOException {
        try (var file =
                SnapshotFile.open(SnapshotFixtures.unpack(SnapshotFixtures.ETCD, folder), ChecksumPolicy.REQUIRED)) {
            assertThat(file.summary()).isEqualTo(new SnapshotSummary(93080317, 67, 75, 61440, List.of()));
        }
    }

    @Test
    void keysLeasesAndPasswordsOfEtcdAreRestored() throws Exception {
        var state =
                ReplicatedState.open(SnapshotFixtures.restored(SnapshotFixtures.unpack(SnapshotFixtures.ETCD, folder)));

        assertThat(state.kv().keys()).as("the deleted one too").isEqualTo(64);
        assertThat(state.kv().compactedRevision()).isEqualTo(3);
        assertThat(state.leases().find(7)).extracting("ttlSeconds").isEqualTo(500_000L);
        var ada = state.accounts().user("ada").orElseThrow();
        assertThat(ada.roles()).containsExactly("reader");
        assertThat(ada.since()).isEqualTo(state.accounts().revision());
        assertThat(new PasswordHasher(new SecureRandom()).matches("secret", ada.hash()))
                .isTrue();
    }

    @Test
    void aSnapshotOfEtcd35HasItsNumbersAndItsState() throws IOException {
        var path = SnapshotFixtures.unpack(SnapshotFixtures.ETCD_3_5, folder);
        try (var file = SnapshotFile.open(path, ChecksumPolicy.REQUIRED)) {
            assertThat(file.summary()).isEqualTo(new SnapshotSummary(0xafa60069L, 6, 18, 20_480, List.of()));
        }
        var state = ReplicatedState.open(SnapshotFixtures.restored(path));

        assertThat(state.kv().revision()).isEqualTo(6);
        assertThat(state.kv().compactedRevision()).isEqualTo(3);
        assertThat(state.leases().find(0x694da2b02fd27f08L)).isNotNull();
        assertThat(state.accounts().user("reader").orElseThrow().roles()).containsExactly("shells");
    }

    @ParameterizedTest
    @CsvSource({
        "'', it is empty",
        "Salted__12345678, it is encrypted",
        "age-encryption.org/v1, it is encrypted",
        "BZh91AY, unpack it",
        "some text, not an etcd or turtled snapshot"
    })
    void theTypeOfAForeignFileIsReported(String content, String message) throws IOException {
        var file = Files.writeString(folder.resolve("x"), content);
        assertThatThrownBy(() -> SnapshotFixtures.restored(file)).hasMessageContainingAll(file + ": ", message);
    }

    @Test
    void theErrorForAFolderNamesTheDatabaseFile() {
        assertThatThrownBy(() -> SnapshotFixtures.restored(folder)).hasMessageContaining("member/snap/db");
    }

    @Test
    void aDatabaseThatChangesWhileItIsReadIsRefused() throws IOException {
        var path = SnapshotFixtures.unpack(SnapshotFixtures.ETCD, folder);
        var other = SnapshotFixtures.of(SnapshotFixtures.restored(path));
        try (var file = SnapshotFile.open(path, ChecksumPolicy.REQUIRED)) {
            Files.write(path, other);
            assertThatThrownBy(() -> file.read(StateSnapshotSink.DISCARD)).hasMessageContaining("stop its etcd");
        }
    }

    /**
     * Without a checksum a changed value is undetectable; other damage must give an error message.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Timeout(300)
    void whateverIsDamagedItIsRefusedOrAStateThatOpens(boolean ours) throws IOException {
        var path = SnapshotFixtures.unpack(SnapshotFixtures.ETCD, folder);
        var intact = ours ? SnapshotFixtures.of(SnapshotFixtures.restored(path)) : Files.readAllBytes(path);
        var bare = Arrays.copyOf(intact, intact.length - ChecksumPolicy.BYTES);
        Files.write(path, bare);
        int first = Integer.getInteger("fuzz.first", 0);
        var seeds = ThoroughMode.times(500, 10_000);
        var refused = 0;
        try (var file = FileChannel.open(path, StandardOpenOption.WRITE)) {
            for (int seed = first; seed < first + seeds; seed++) {
                file.write(damaged(bare, new SplittableRandom(seed)), 0);
                refused += isRefused(path, seed) ? 1 : 0;
            }
        }
        assertThat(refused).isBetween(seeds / 5, seeds - 1);
    }

    /** Mostly damages page headers, which hold lengths and pointers. */
    private static ByteBuffer damaged(byte[] intact, SplittableRandom random) {
        var bytes = intact.clone();
        for (int left = random.nextInt(1, 4); left > 0; left--) {
            var page = random.nextInt(2, bytes.length / PAGE) * PAGE;
            var at = page + random.nextInt(1 << random.nextInt(4, 13));
            switch (random.nextInt(4)) {
                case 0 -> bytes[at] = (byte) (bytes[at] ^ (1 << random.nextInt(8)));
                case 1 -> bytes[at] = (byte) random.nextInt(bytes.length / PAGE);
                case 2 -> Arrays.fill(bytes, at, Math.min(at + 4, bytes.length), (byte) -1);
                default ->
                    System.arraycopy(
                            intact, random.nextInt(intact.length - 16), bytes, Math.min(at, bytes.length - 16), 16);
            }
        }
        return ByteBuffer.wrap(bytes);
    }

    private static boolean isRefused(Path path, int seed) throws IOException {
        try (var storage = SnapshotFixtures.restored(path)) {
            assertThat(ReplicatedState.open(storage).kv().revision()).isPositive();
            return false;
        } catch (SnapshotFile.InvalidSnapshotException _) {
            return true;
        } catch (RuntimeException e) {
            throw new AssertionError("seed " + seed, e);
        }
    }
}

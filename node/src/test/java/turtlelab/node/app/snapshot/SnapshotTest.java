package turtlelab.node.app.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.MemberIds;
import turtlelab.node.base.UrlSet;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.StateMachine.AppliedState;
import turtlelab.node.consensus.engine.RaftRecovery;
import turtlelab.node.consensus.wal.FileLogDirectory;
import turtlelab.node.consensus.wal.Wal;
import turtlelab.node.discovery.DataDir;
import turtlelab.node.replica.codec.MembershipCodec;
import turtlelab.node.snapshot.SnapshotFixtures;
import turtlelab.node.state.Command;
import turtlelab.node.state.MemberRecords;
import turtlelab.node.state.ReplicatedState;
import turtlelab.node.state.alarm.Alarm;
import turtlelab.node.state.alarm.RaisedAlarm;
import turtlelab.node.state.mvcc.KeyRange;
import turtlelab.node.state.mvcc.KvResponse;
import turtlelab.node.state.mvcc.KvResult;
import turtlelab.node.state.mvcc.Operation;
import turtlelab.node.state.mvcc.RangeOptions;
import turtlelab.node.storage.SnapshotMetadata;
import turtlelab.node.storage.Storage;

/** From a running state to a file, and from the file to the data dir of a new cluster. */
class SnapshotTest {
    private static final MemberId OLD = new MemberId(5);
    private static final int KEYS = 3000;

    @TempDir
    private Path folder;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @BeforeEach
    void save() throws IOException {
        var storage = Storage.inMemory();
        var state = ReplicatedState.open(storage);
        state.setMembers(List.of(new MemberRecords.RaftMember(OLD, List.of("http://old:2380"), false)));
        state.apply(new Command.PublishMember(OLD, "old", List.of("http://old:2379")), 1);
        for (int i = 0; i < KEYS; i++) {
            var key = Bytes.utf8("k" + i);
            var put = new Operation.Put(key, Bytes.utf8("v".repeat(100) + i), 0, false, false, false);
            state.apply(new Command.Write(put), 1);
        }
        state.apply(new Command.RaiseAlarm(new RaisedAlarm(OLD, Alarm.NOSPACE)), 1);
        state.publish(77);
        state.save();
        Files.write(file(), SnapshotFixtures.of(storage));
    }

    @Test
    void statusReportsWhatASavedFileHolds() {
        assertThat(run("status", file().toString())).isZero();
        assertThat(text(out))
                .contains("\"revision\":" + (KEYS + 1))
                .contains("\"totalSize\":" + (file().toFile().length() - 32));
    }

    @Test
    void aFileThatIsDamagedAnywhereIsRefused() throws IOException {
        var whole = Files.readAllBytes(file());
        for (int at = 0; at < whole.length; at += whole.length / 50) {
            var damaged = whole.clone();
            damaged[at] ^= 1;
            Files.write(file(), damaged);
            assertThat(run("status", file().toString())).as("byte %d", at).isEqualTo(1);
        }
        assertThat(text(err)).contains("Error: expected sha256 [").contains("], got [");
    }

    @Test
    void aFileThatWasCutIsRefusedAlsoWithoutItsChecksum() throws IOException {
        var whole = Files.readAllBytes(file());
        Files.write(file(), java.util.Arrays.copyOf(whole, 100_000));
        assertThat(run("restore", file().toString(), "--data-dir", target().toString()))
                .isOne();
        assertThat(text(err)).contains("snapshot missing hash but --skip-hash-check=false");
        var blindly = run("restore", file().toString(), "--data-dir=" + target(), "--skip-hash-check");
        assertThat(blindly).isOne();
        assertThat(text(err)).contains("it is truncated");
        assertThat(target()).as("whole or not at all").doesNotExist();
        assertThat(folder.toFile().list()).containsExactly("snapshot.db");
    }

    @Test
    void aDatabaseWithoutAChecksumIsTakenWithAWarningAboutItsLog() throws IOException {
        var whole = Files.readAllBytes(file());
        Files.write(file(), java.util.Arrays.copyOf(whole, whole.length - 32));

        assertThat(run("status", file().toString())).isZero();
        assertThat(run("restore", file().toString(), "--data-dir=" + target(), "--skip-hash-check"))
                .isZero();

        assertThat(text(err)).contains("Warning: " + file(), "it ends at index 77 of the log", "member/wal");
    }

    @Test
    void nothingIsMadeForAFileThatIsRefused() throws IOException {
        Files.writeString(file(), "Salted__ and so on");

        assertThat(run("restore", file().toString(), "--data-dir=" + target() + "/a/b"))
                .isOne();

        assertThat(text(err)).contains("it is encrypted");
        assertThat(folder.toFile().list()).containsExactly("snapshot.db");
    }

    @Test
    void aLogThatIsThereIsNeverWrittenOver() throws IOException {
        var wal = Files.createDirectory(folder.resolve("wal"));

        assertThat(run("restore", file().toString(), "--data-dir=" + target(), "--wal-dir=" + wal))
                .isOne();

        assertThat(text(err)).contains("wal-dir \"" + wal + "\" exists");
        assertThat(wal).isEmptyDirectory();
    }

    @Test
    void aFolderBesideTheNewOneStaysWhateverItsName() throws IOException {
        var mine = Files.createDirectories(folder.resolve("restored.part/mine"));

        assertThat(run("restore", file().toString(), "--data-dir=" + target())).isZero();

        assertThat(mine).exists();
    }

    @Test
    void theNewClusterBeginsWithTheKeysAndWithoutTheOldMembers() throws IOException {
        var cluster = "a=http://a:2380,b=http://b:2380";
        var status = run(
                "restore",
                file().toString(),
                "--name=b",
                "--initial-cluster=" + cluster,
                "--initial-cluster-token=new",
                "--initial-advertise-peer-urls=http://b:2380",
                "--data-dir=" + target());
        assertThat(text(err)).contains("at revision " + (KEYS + 1));
        assertThat(status).isZero();
        try (var data = DataDir.open(target());
                var storage = Storage.open(data.member().resolve("state.mv"))) {
            var self = MemberIds.forBootstrap(UrlSet.parse("http://b:2380"), "new");
            assertThat(data.identity().orElseThrow().member()).isEqualTo(self);
            var state = ReplicatedState.open(storage);
            assertThat(count(state)).isEqualTo(KEYS);
            assertThat(state.alarms()).isEmpty();
            assertThat(state.members().list()).isEmpty();
            assertStartable(storage);
        }
    }

    @Test
    void revisionsMayBeLeftOutAndDeclaredCompacted() throws IOException {
        run("restore", file().toString(), "--data-dir=" + target(), "--bump-revision=1000000", "--mark-compacted");
        try (var storage = Storage.open(target().resolve("member/state.mv"))) {
            var kv = ReplicatedState.open(storage).kv();
            assertThat(kv.revision()).isEqualTo(KEYS + 1 + 1_000_000);
            assertThat(kv.compactedRevision()).isEqualTo(kv.revision());
        }
    }

    @Test
    void anEmptyDirectoryIsFilledInPlaceAndAnyOtherRefused() throws IOException {
        var inode = Files.readAttributes(Files.createDirectory(target()), BasicFileAttributes.class)
                .fileKey();

        assertThat(run("restore", file().toString(), "--data-dir=" + target())).isZero();

        assertThat(Files.readAttributes(target(), BasicFileAttributes.class).fileKey())
                .isEqualTo(inode);
        assertThat(run("restore", file().toString(), "--data-dir=" + target())).isOne();
        assertThat(text(err)).contains("data-dir \"" + target() + "\" exists");
        assertThat(target().toFile().list()).containsExactly("member");
    }

    @Test
    void aBumpWithoutTheMarkGetsAWarning() {
        assertThat(run(
                        "restore",
                        file().toString(),
                        "--data-dir=" + target(),
                        "--bump-revision=100_000_000_000",
                        "--skip-hash-check=True"))
                .isZero();

        assertThat(text(err)).contains("Warning: etcd needs --bump-revision and --mark-compacted together");
    }

    @Test
    void aStoppedMembersDirectoryIsASnapshotByEachOfItsNames() throws IOException {
        run("restore", file().toString(), "--data-dir=" + target());

        for (var name : List.of("", "member", "member/snap/db", "member/state.mv")) {
            out.reset();
            assertThat(run("status", target().resolve(name).toString()))
                    .as(text(err))
                    .isZero();
            assertThat(text(out)).contains("\"revision\":" + (KEYS + 1));
        }
        assertThat(text(err)).doesNotContain("Warning");
        try (var _ = DataDir.open(target())) {
            assertThat(run("status", target().toString())).isOne();
            assertThat(text(err)).contains("stop it, or use `etcdctl snapshot save`");
        }
    }

    @Test
    void aMemberOutsideOfItsListIsRefused() {
        assertThat(run("restore", file().toString(), "--name=x", "--data-dir=" + target()))
                .isOne();
        assertThat(text(err)).contains("couldn't find local name \"x\"");
    }

    private void assertStartable(Storage storage) throws IOException {
        var metadata = storage.metadata();
        var membership = membership(metadata);
        assertThat(membership.voters()).hasSize(2);
        try (var log = new Wal(FileLogDirectory.open(target().resolve("member/wal")), 1 << 20)) {
            var position = new LogPosition(metadata.index(), metadata.term());
            var start = RaftRecovery.start(log, new AppliedState(position, membership));
            assertThat(start.hardState().commit()).isEqualTo(2);
        }
    }

    private static turtlelab.node.consensus.Membership membership(SnapshotMetadata metadata) {
        try {
            return MembershipCodec.decode(metadata.membership());
        } catch (turtlelab.node.replica.codec.MalformedCommandException e) {
            throw new AssertionError(e);
        }
    }

    private static long count(ReplicatedState state) {
        var all = new KeyRange(Bytes.wrap(new byte[1]), Bytes.wrap(new byte[1]));
        var answer = state.kv().range(new Operation.Range(all, RangeOptions.ALL));
        return ((KvResult.Ranged) ((KvResponse.Success) answer).result()).count();
    }

    private int run(String... args) {
        return new NodeSnapshotCommand(new PrintStream(out), new PrintStream(err)).run(new ArrayList<>(List.of(args)));
    }

    private static String text(ByteArrayOutputStream stream) {
        return stream.toString(UTF_8);
    }

    private Path file() {
        return folder.resolve("snapshot.db");
    }

    private Path target() {
        return folder.resolve("restored");
    }
}

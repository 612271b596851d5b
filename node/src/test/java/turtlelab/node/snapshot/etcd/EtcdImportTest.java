package turtlelab.node.snapshot.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import turtlelab.api.StoredLogins;
import turtlelab.api.User;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.ReplicatedState;
import turtlelab.node.state.StateRestorer;
import turtlelab.node.state.mvcc.index.PackedRevision;
import turtlelab.node.storage.SnapshotMetadata;
import turtlelab.node.storage.Storage;

/** Databases as etcd leaves them at odd moments, and as its versions 3.5 and 3.6 write them. */
class EtcdImportTest {
    private final Storage storage = Storage.inMemory();
    private final StateRestorer stateRestorer = new StateRestorer(storage);
    private final EtcdImport file = new EtcdImport(stateRestorer);

    @Test
    void aCompactedDeletionStillCountsAsTheNewestRevision() throws IOException {
        in(EtcdBucket.KEY).entry(revision(2), put(2));
        in(EtcdBucket.META).entry(EtcdBucket.FINISHED, revision(9));

        assertThat(state().kv().revision()).isEqualTo(9);
    }

    @Test
    void aCompactionThatWasOnlyScheduledCountsAndIsFinished() throws IOException {
        in(EtcdBucket.KEY).entry(revision(2), put(2));
        file.entry(revision(3), put(3));
        in(EtcdBucket.META).entry(EtcdBucket.FINISHED, revision(2));
        file.entry(EtcdBucket.SCHEDULED, revision(3));

        var state = state();

        assertThat(state.kv().compactedRevision()).isEqualTo(3);
        assertThat(state.isCompacting()).isTrue();
    }

    @Test
    void theEntryOfABumpedRevisionIsNoKey() throws IOException {
        in(EtcdBucket.KEY).entry(revision(1000), Bytes.EMPTY);
        in(EtcdBucket.META);

        var state = state();

        assertThat(state.kv().revision()).isEqualTo(1000);
        assertThat(state.kv().keys()).isZero();
    }

    @Test
    void extraMetadataOfNewerVersionsIsIgnored() throws IOException {
        in(EtcdBucket.CLUSTER).entry(Bytes.utf8("downgrade"), Bytes.utf8("{}"));
        in(EtcdBucket.KEY).entry(revision(2), put(2));
        in(EtcdBucket.LEASE)
                .entry(Bytes.of(7), Bytes.wrap(HexFormat.of().parseHex("080710d8041814"))); // 20 of 600 s left
        in(EtcdBucket.META).entry(Bytes.utf8("confState"), Bytes.utf8("{\"voters\":[1]}"));
        file.entry(EtcdBucket.STORAGE_VERSION, Bytes.utf8("3.6.0"));
        file.entry(Bytes.utf8("term"), Bytes.of(2));

        assertThat(state().leases().find(7)).extracting("ttlSeconds").isEqualTo(600L);
    }

    @Test
    void aNewerStorageVersionIsRefused() {
        assertThatThrownBy(() -> in(EtcdBucket.META).entry(EtcdBucket.STORAGE_VERSION, Bytes.utf8("3.8.0")))
                .hasMessageContaining("etcd 3.8.0");
    }

    @Test
    void theDatabaseOfAnotherProgramIsRefused() {
        file.bucket(Bytes.utf8("logs"));

        assertThatThrownBy(file::finish).hasMessageContaining("not one of etcd 3");
    }

    @Test
    void aVersionInTheWrongPlaceIsRefused() {
        assertThatThrownBy(() -> in(EtcdBucket.KEY).entry(revision(3), put(2)))
                .hasMessageContaining("does not fit its revision 3");
    }

    @Test
    void storedTokenRevisionsAreIgnoredOnceEtcdHasChangedAnAccount() throws IOException {
        var ada = User.newBuilder().setName(ByteString.copyFromUtf8("ada"));
        var logins = StoredLogins.newBuilder().setAuthRevision(5);
        logins.addUsersBuilder().setName(ada.getName()).setSince(2);
        var auth = new AuthBuckets();
        auth.readHeader(Bytes.utf8("authRevision"), Bytes.of(6));
        auth.readUser(Bytes.utf8("ada"), ProtoValue.encode(ada));

        auth.finish(ProtoValue.encode(logins), stateRestorer);

        assertThat(ReplicatedState.open(storage)
                        .accounts()
                        .user("ada")
                        .orElseThrow()
                        .since())
                .isEqualTo(6);
    }

    private EtcdImport in(EtcdBucket bucket) {
        file.bucket(bucket.bytes());
        return file;
    }

    private ReplicatedState state() throws IOException {
        assertThat(file.finish()).isEmpty();
        stateRestorer.finish(SnapshotMetadata.ORIGIN, 0, false);
        return ReplicatedState.open(storage);
    }

    private static Bytes revision(long main) {
        return RevisionKey.of(PackedRevision.revision(main, 0, false));
    }

    private static Bytes put(long revision) throws IOException {
        return ProtoValue.encode(turtlelab.api.KeyValue.newBuilder()
                .setKey(ByteString.copyFromUtf8("k"))
                .setCreateRevision(2)
                .setModRevision(revision)
                .setVersion(revision - 1));
    }
}

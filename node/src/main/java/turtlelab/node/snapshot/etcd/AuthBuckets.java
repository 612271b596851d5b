package turtlelab.node.snapshot.etcd;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import turtlelab.api.StoredLogins;
import turtlelab.node.base.Bytes;
import turtlelab.node.bolt.BoltSink;
import turtlelab.node.bolt.CorruptBoltException;
import turtlelab.node.state.auth.AccountRows;
import turtlelab.node.state.auth.Accounts;
import turtlelab.node.storage.StateSnapshotSink;

/**
 * The buckets for users, roles and the auth flag. turtled also records the auth revision from which
 * each user's tokens are valid. That is stored in turtled's own bucket and used only if etcd has
 * changed no account; otherwise tokens from before the last change expire, as in etcd.
 */
final class AuthBuckets {
    private static final Bytes ENABLED = Bytes.utf8("authEnabled");
    private static final Bytes REVISION = Bytes.utf8("authRevision");
    private static final Bytes ON = Bytes.wrap(new byte[] {1});
    private static final Bytes OFF = Bytes.wrap(new byte[] {0});

    private final Map<Bytes, Bytes> users = new LinkedHashMap<>();
    private final Map<Bytes, Bytes> roles = new LinkedHashMap<>();
    private boolean enabled;
    private long revision = 1;

    /** Writes the three buckets. */
    static void write(Accounts accounts, BoltSink file) throws IOException {
        file.bucket(EtcdBucket.AUTH.bytes());
        file.entry(ENABLED, accounts.enabled() ? ON : OFF);
        file.entry(REVISION, Bytes.of(accounts.revision()));
        file.bucket(EtcdBucket.ROLES.bytes());
        for (var name : accounts.roleNames()) {
            file.entry(
                    Bytes.utf8(name),
                    AccountMessages.of(name, accounts.role(name).orElseThrow()));
        }
        file.bucket(EtcdBucket.USERS.bytes());
        for (var name : accounts.userNames()) {
            file.entry(
                    Bytes.utf8(name),
                    AccountMessages.of(name, accounts.user(name).orElseThrow()));
        }
    }

    /** The token revisions, which etcd's format cannot hold. */
    static Bytes logins(Accounts accounts) {
        var logins =
                StoredLogins.newBuilder().setAuthRevision(accounts.revision()).setDisabledAt(accounts.disabledAt());
        for (var name : accounts.userNames()) {
            logins.addUsersBuilder()
                    .setName(ByteString.copyFromUtf8(name))
                    .setSince(accounts.user(name).orElseThrow().since());
        }
        return ProtoValue.encode(logins);
    }

    void readHeader(Bytes key, Bytes value) throws CorruptBoltException {
        if (key.equals(ENABLED) && (value.equals(ON) || value.equals(OFF))) {
            enabled = value.equals(ON);
        } else if (key.equals(REVISION) && value.length() == Long.BYTES) {
            revision = value.asByteBuffer().getLong();
        } else {
            throw new CorruptBoltException("its auth bucket has an invalid entry");
        }
    }

    void readUser(Bytes name, Bytes value) {
        users.put(name, value);
    }

    void readRole(Bytes name, Bytes value) {
        roles.put(name, value);
    }

    /**
     * Sends the table to the sink.
     *
     * @param stored the result of {@link #logins}; empty if none was stored
     */
    void finish(Bytes stored, StateSnapshotSink sink) throws IOException {
        var read = ProtoValue.parse(StoredLogins.parser(), stored, "the list of logins");
        var logins = read.getAuthRevision() == revision ? read : StoredLogins.getDefaultInstance();
        var since = new HashMap<Bytes, Long>();
        logins.getUsersList().forEach(it -> since.put(ProtoValue.bytes(it.getName()), it.getSince()));
        var rows = new AccountRows(sink);
        rows.header(enabled, revision, logins.getDisabledAt());
        for (var it : roles.entrySet()) {
            rows.role(it.getKey().utf8(), AccountMessages.role(it.getKey(), it.getValue()));
        }
        for (var it : users.entrySet()) {
            var name = it.getKey();
            var user = AccountMessages.user(name, it.getValue(), since.getOrDefault(name, revision));
            rows.user(name.utf8(), user);
        }
    }
}

package turtlelab.node.state.auth;

import java.util.List;
import turtlelab.node.base.Bytes;
import turtlelab.node.storage.StateSnapshotSink;

/** A writer of imported accounts into the table of an {@link AuthStore}. */
public final class AccountRows {
    public static final String TABLE = "accounts";

    private final StateSnapshotSink sink;

    /** Begins the table. */
    public AccountRows(StateSnapshotSink sink) {
        this.sink = sink;
        sink.table(TABLE);
    }

    /** Writes the global auth settings; see {@link Accounts}. */
    public void header(boolean enabled, long revision, long disabledAt) {
        var header = new Accounts.Header(enabled, revision, disabledAt);
        if (!header.equals(Accounts.Header.FIRST)) {
            row(AuthStore.HEADER, "", AccountRecords.of(header));
        }
    }

    public void role(String name, List<Permission> permissions) {
        row(AuthStore.ROLE, name, AccountRecords.of(permissions));
    }

    public void user(String name, AuthUser user) {
        row(AuthStore.USER, name, AccountRecords.of(user));
    }

    private void row(char kind, String name, Bytes value) {
        sink.entry(Bytes.utf8(kind + name), value);
    }
}

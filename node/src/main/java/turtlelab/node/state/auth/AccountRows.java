package turtlelab.node.state.auth;

import java.util.List;
import turtlelab.node.base.Bytes;
import turtlelab.node.storage.ImageSink;

/**
 * A writer of imported accounts into the table of an {@link AccountStore}.
 */
public final class AccountRows {
    public static final String TABLE = "accounts";

    private final ImageSink sink;

    /** Begins the table. */
    public AccountRows(ImageSink sink) {
        this.sink = sink;
        sink.table(TABLE);
    }

    /**
 * Writes the global auth settings; see {@link Accounts}.
 */
    public void head(boolean enabled, long revision, long disabledAt) {
        var head = new Accounts.Head(enabled, revision, disabledAt);
        if (!head.equals(Accounts.Head.FIRST)) {
            row(AccountStore.HEAD, "", AccountRecords.of(head));
        }
    }

    public void role(String name, List<Permission> permissions) {
        row(AccountStore.ROLE, name, AccountRecords.of(permissions));
    }

    public void user(String name, User user) {
        row(AccountStore.USER, name, AccountRecords.of(user));
    }

    private void row(char kind, String name, Bytes value) {
        sink.entry(Bytes.utf8(kind + name), value);
    }
}

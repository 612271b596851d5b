package turtlelab.node.state.alarm;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.state.Command;
import turtlelab.node.state.Rejection;
import turtlelab.node.storage.StorageTable;

/**
 * A store of the active alarms, which also decides the commands they block. Apply thread only;
 * {@link #list} is immutable and may be shared.
 */
public final class AlarmStore {
    public static final String TABLE = "alarms";

    private final StorageTable table;
    private final TreeSet<RaisedAlarm> raised = new TreeSet<>();

    /** Loads the alarms from the table. */
    public AlarmStore(StorageTable table) {
        this.table = table;
        for (var entries = table.from(Bytes.EMPTY); entries.next(); ) {
            raised.add(decode(entries.key()));
        }
    }

    /** Activates an alarm; idempotent. */
    public void raise(RaisedAlarm alarm) {
        raised.add(alarm);
        table.put(encode(alarm), Bytes.EMPTY);
    }

    /** Clears an alarm; false if it was not active. */
    public boolean disarm(RaisedAlarm alarm) {
        table.remove(encode(alarm));
        return raised.remove(alarm);
    }

    /** By kind, then by member. */
    public List<RaisedAlarm> list() {
        return List.copyOf(raised);
    }

    /** The rejection of a command that an active alarm blocks. */
    public Optional<Rejection> rejection(Command command) {
        if (raised.isEmpty()) {
            return Optional.empty();
        }
        if (isActive(Alarm.CORRUPT) && isBlockedByCorruption(command)) {
            return Optional.of(Rejection.CORRUPT);
        }
        return isActive(Alarm.NOSPACE) && QuotaCost.of(command) > 0
                ? Optional.of(Rejection.NO_SPACE)
                : Optional.empty();
    }

    private static boolean isBlockedByCorruption(Command command) {
        return switch (command) {
            case Command.Write _,
                    Command.WriteInTerm _,
                    Command.Compact _,
                    Command.GrantLease _,
                    Command.RevokeLease _,
                    Command.ExpireLeases _ -> true;
            case Command.Authenticated(var _, var inner) -> isBlockedByCorruption(inner);
            case Command.V2 _,
                    Command.ChangeAccounts _,
                    Command.LogIn _,
                    Command.V2Auth _,
                    Command.PublishMember _,
                    Command.SetClusterVersion _,
                    Command.RaiseAlarm _,
                    Command.DisarmAlarm _ -> false;
        };
    }

    private boolean isActive(Alarm kind) {
        return raised.stream().anyMatch(one -> one.alarm() == kind);
    }

    @SuppressWarnings("EnumOrdinal") // the ordinal is the stored format, as the enum documents
    private static Bytes encode(RaisedAlarm alarm) {
        return Bytes.wrap(ByteBuffer.allocate(1 + Long.BYTES)
                .put((byte) alarm.alarm().ordinal())
                .putLong(alarm.member().value())
                .array());
    }

    @SuppressWarnings("EnumOrdinal") // the ordinal is the stored format, as the enum documents
    private static RaisedAlarm decode(Bytes encoded) {
        var buffer = encoded.asByteBuffer();
        var alarm = Alarm.values()[buffer.get()];
        return new RaisedAlarm(new MemberId(buffer.getLong()), alarm);
    }
}

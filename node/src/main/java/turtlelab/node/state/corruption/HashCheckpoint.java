package turtlelab.node.state.corruption;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import turtlelab.node.base.MemberId;
import turtlelab.node.state.Command;
import turtlelab.node.state.alarm.Alarm;
import turtlelab.node.state.alarm.RaisedAlarm;
import turtlelab.node.state.v2.V2View;

/**
 * The unversioned parts of the state right after one log entry, which could not be looked up later.
 * Equal on all members.
 *
 * @param index of the entry
 * @param revision of the v3 key space
 * @param compacted its compacted revision
 * @param leases a checksum of leases and accounts
 */
public record HashCheckpoint(long index, long revision, long compacted, long leases, V2View v2) {
    /**
     * The entry that triggers a checkpoint. It disarms an alarm of no member, so it is a no-op that
     * versions without checkpoints also accept.
     */
    public static final Command MARKER = new Command.DisarmAlarm(new RaisedAlarm(new MemberId(-1), Alarm.CORRUPT));

    /** A checksum of it all; reads the whole v2 tree. */
    public int sum() {
        var numbers = ByteBuffer.allocate(5 * Long.BYTES);
        numbers.putLong(index).putLong(revision).putLong(compacted);
        numbers.putLong(leases).putLong(v2.hash());
        var sum = new CRC32C();
        sum.update(numbers.flip());
        return (int) sum.getValue();
    }
}

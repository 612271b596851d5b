package turtlelab.node.sim.state;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.Peer;
import turtlelab.node.consensus.RaftSnapshotMeta;

/**
 * The whole applied state at one index, immutable.
 *
 * @param values newest value of each key
 * @param hash over everything applied up to here
 */
public record RegisterSnapshot(LogPosition position, Membership membership, Map<Long, Long> values, long hash) {
    public static final RegisterSnapshot EMPTY =
            new RegisterSnapshot(LogPosition.ORIGIN, Membership.EMPTY, Map.of(), 0);

    public RegisterSnapshot {
        values = Map.copyOf(values);
    }

    public RaftSnapshotMeta mark() {
        return new RaftSnapshotMeta(position, membership);
    }

    public RegisterSnapshot with(Membership other) {
        return new RegisterSnapshot(position, other, values, hash);
    }

    public RegisterSnapshot at(LogPosition other) {
        return new RegisterSnapshot(other, membership, values, hash);
    }

    /** Data and hash only; position and membership are in the snapshot's metadata. */
    public byte[] bytes() {
        var bytes = new ByteArrayOutputStream();
        try (var out = new DataOutputStream(bytes)) {
            out.writeLong(hash);
            for (var value : new TreeMap<>(values).entrySet()) {
                out.writeLong(value.getKey());
                out.writeLong(value.getValue());
            }
            out.writeLong(crc(bytes.toByteArray()));
        } catch (IOException e) {
            throw new IllegalStateException("memory refused a write", e);
        }
        return bytes.toByteArray();
    }

    public static RegisterSnapshot of(RaftSnapshotMeta mark, byte[] bytes) throws IOException {
        var in = new DataInputStream(new ByteArrayInputStream(bytes));
        var hash = in.readLong();
        var values = new TreeMap<Long, Long>();
        while (in.available() > Long.BYTES) {
            values.put(in.readLong(), in.readLong());
        }
        if (in.readLong() != crc(Arrays.copyOf(bytes, bytes.length - Long.BYTES))) {
            throw new IOException("a damaged snapshot");
        }
        return new RegisterSnapshot(mark.position(), mark.membership(), values, hash);
    }

    public static Peer voter(int number) {
        return new Peer(id(number), List.of(url(number)), false);
    }

    public static MemberId id(int number) {
        return new MemberId(number);
    }

    public static String url(int number) {
        return "http://turtle" + number + ":2380";
    }

    private static long crc(byte[] bytes) {
        var crc = new CRC32C();
        crc.update(bytes);
        return crc.getValue();
    }
}

package turtlelab.node.snapshot.etcd;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import turtlelab.common.base.Json;
import turtlelab.node.base.ClusterId;
import turtlelab.node.base.MemberId;

/**
 * The WAL that etcd's {@code snapshot restore} writes: the member's IDs, and one entry of the first
 * term for each member.
 */
public record RestoredEtcdLog(ClusterId cluster, MemberId member, List<Member> members) {
    /** The name of a WAL's first segment. */
    public static final String SEGMENT = "0000000000000000-0000000000000000.wal";

    private static final int METADATA = 1;
    private static final int ENTRY = 2;
    private static final int HARD_STATE = 3;
    private static final int CONF_CHANGE = 1;
    private static final int MAX_RECORD_BYTES = 1 << 20;
    private static final int MAX_MEMBERS = 999;
    private static final int LENGTH_BITS = 56;
    private static final String HAS_RUN = "etcd has run on it, and its WAL may hold later writes";
    private static final String DAMAGED = "its WAL is damaged";

    /** A member of the restored cluster. */
    public record Member(MemberId id, String name, List<String> peerUrls) {}

    /**
     * Reads the first segment.
     *
     * @throws IOException with the reason, if it is damaged or has more than a restore writes
     */
    public static RestoredEtcdLog read(InputStream segment) throws IOException {
        var metadata = UnknownFieldSet.getDefaultInstance();
        var members = new ArrayList<Member>();
        long committed = 0;
        var checksum = new CRC32C();
        try {
            for (var bytes = nextRecord(segment); bytes.length > 0; bytes = nextRecord(segment)) {
                var record = UnknownFieldSet.parseFrom(bytes);
                checksum.update(bytes(record, 3).asReadOnlyByteBuffer());
                require(checksum.getValue() == number(record, 2), DAMAGED);
                var data = UnknownFieldSet.parseFrom(bytes(record, 3));
                switch ((int) number(record, 1)) {
                    case METADATA -> metadata = data;
                    case ENTRY -> members.add(member(data));
                    case HARD_STATE -> {
                        require(number(data, 1) == 1, HAS_RUN);
                        committed = number(data, 3);
                    }
                    default -> {} // checksums, and the position of the snapshot
                }
                require(members.size() <= MAX_MEMBERS, DAMAGED);
            }
        } catch (InvalidProtocolBufferException e) {
            throw new IOException(DAMAGED, e);
        }
        var self = new MemberId(number(metadata, 1));
        require(
                committed == members.size()
                        && members.stream().anyMatch(it -> it.id().equals(self)),
                "its WAL is not that of a completed restore");
        return new RestoredEtcdLog(new ClusterId(number(metadata, 2)), self, members);
    }

    public String name() {
        return members.stream()
                .filter(it -> it.id().equals(member))
                .findFirst()
                .orElseThrow()
                .name();
    }

    /**
     * Empty at the end. A frame is its length, whose top byte counts the padding, and the record.
     */
    private static byte[] nextRecord(InputStream in) throws IOException {
        var header = Arrays.copyOf(in.readNBytes(Long.BYTES), Long.BYTES);
        long frame = ByteBuffer.wrap(header).order(ByteOrder.LITTLE_ENDIAN).getLong();
        long length = frame & ((1L << LENGTH_BITS) - 1);
        require(length <= MAX_RECORD_BYTES, HAS_RUN);
        var record = in.readNBytes((int) length);
        int padding = frame < 0 ? (int) (frame >>> LENGTH_BITS) & 7 : 0;
        require(record.length == length && in.readNBytes(padding).length == padding, DAMAGED);
        return record;
    }

    private static Member member(UnknownFieldSet entry) throws IOException {
        require(number(entry, 1) == CONF_CHANGE && number(entry, 2) == 1, HAS_RUN);
        var change = UnknownFieldSet.parseFrom(bytes(entry, 4));
        var json = Json.read(bytes(change, 4).toStringUtf8());
        var urls = json.path("peerURLs").valueStream().map(JsonNode::asText).toList();
        require(number(change, 2) == 0 && !urls.isEmpty(), HAS_RUN); // only additions of voters
        return new Member(new MemberId(number(change, 3)), json.path("name").asText(), urls);
    }

    private static long number(UnknownFieldSet message, int field) {
        var values = message.getField(field).getVarintList();
        return values.isEmpty() ? 0 : values.getLast();
    }

    private static ByteString bytes(UnknownFieldSet message, int field) {
        var values = message.getField(field).getLengthDelimitedList();
        return values.isEmpty() ? ByteString.EMPTY : values.getLast();
    }

    private static void require(boolean condition, String otherwise) throws IOException {
        if (!condition) {
            throw new IOException(otherwise);
        }
    }
}

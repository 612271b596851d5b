package turtlelab.node.grpc.stream;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.TimeSource;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.stream.PieceLoader.Extent;

/**
 * A sender of one response whose last field stays in the store. It sends at the client's pace, and drops its piece when
 * the client pauses, to read it again later. So a stalled client holds only its send buffer, however large the
 * response is, and it pins nothing on disk. If a compaction changes the field meanwhile, the call fails.
 */
public final class StoredResponseSender {
    /** A piece is dropped when its client has read nothing for this long. */
    private static final Duration IDLE_TIMEOUT = Duration.ofMillis(20);

    /** A piece is dropped after this time in any case, since other streams may wait for its memory. */
    private static final Duration HOLD_TIMEOUT = Duration.ofMillis(200);

    /** gRPC's limit on a message, less room for the envelope. */
    private static final int MAX_FIELD_BYTES = Integer.MAX_VALUE - 1024;

    private final ResponseSink<?> sink;
    private final ClientWaiter client;
    private final PieceLoader loader;
    private final StoredField field;

    /** The bytes of the field, in protobuf's encoding, from the current piece on. */
    private long bytesLeft;

    private long position;

    /** How much of the current piece has been sent, and its extent at that time. */
    private int offset;

    private @Nullable Extent begun;

    public StoredResponseSender(ResponseSink<?> sink, ClientWaiter client, PieceLoader loader, StoredField field) {
        this.sink = sink;
        this.client = client;
        this.loader = loader;
        this.field = field;
    }

    /**
     * Sends the measured part of the field as one response, and blocks until it has left.
     *
     * @param envelope the response without the field
     * @throws ClosedChannelException if the call has ended, or was failed here
     */
    public void send(Message envelope, Extent whole) throws ClosedChannelException {
        if (whole.bytes() == 0 || whole.bytes() > MAX_FIELD_BYTES) {
            throw fail(whole.bytes() == 0 ? EtcdError.RESPONSE_COMPACTED : EtcdError.ANSWER_TOO_LARGE);
        }
        bytesLeft = whole.bytes();
        position = whole.first();
        client.await(this::isDrained);
        while (bytesLeft > 0) {
            sendFromPiece(envelope, whole);
            client.await(this::isDrained);
        }
    }

    private boolean isDrained() {
        return sink.buffer().isEmpty() && sink.isReady();
    }

    private void sendFromPiece(Message envelope, Extent whole) throws ClosedChannelException {
        var piece = loader.load(() -> readPiece(envelope, whole), client);
        try {
            var extent = piece.extent();
            boolean isLast = extent.next() == whole.next();
            boolean isAsMeasured = isLast
                    ? extent.bytes() == bytesLeft
                    : extent.bytes() < bytesLeft && extent.next() != StoredField.END;
            if (extent.bytes() == 0 || !isAsMeasured || (offset > 0 && !extent.equals(begun))) {
                throw fail(EtcdError.RESPONSE_COMPACTED);
            }
            begun = extent;
            sendParts(piece.bytes(), isLast);
            if (offset == piece.bytes().size()) {
                offset = 0;
                bytesLeft -= extent.bytes();
                position = extent.next();
            }
        } finally {
            loader.release(piece);
        }
    }

    private void sendParts(ByteString bytes, boolean isLastPiece) throws ClosedChannelException {
        long deadline = TimeSource.SYSTEM.deadline(HOLD_TIMEOUT);
        do {
            int end = offset + sink.buffer().partSize(bytes.size() - offset);
            sink.sendPart(bytes.substring(offset, end).toByteArray(), isLastPiece && end == bytes.size());
            offset = end;
        } while (offset < bytes.size()
                && !TimeSource.SYSTEM.isPast(deadline)
                && client.await(this::isDrained, IDLE_TIMEOUT));
    }

    private PieceLoader.EncodedPiece readPiece(Message envelope, Extent whole) {
        var format = sink.buffer().format();
        var piece = field.read(position);
        boolean isFirst = position == whole.first();
        var bytes = format.encodeElements(field.descriptor(), piece.elements(), isFirst);
        if (isFirst) {
            bytes = format.encodeBeginning(envelope, field.descriptor(), (int) whole.bytes())
                    .concat(bytes);
        }
        if (piece.next() == whole.next()) {
            bytes = bytes.concat(format.encodeEnd(field.descriptor()));
        }
        return new PieceLoader.EncodedPiece(bytes, PieceLoader.extentOf(field, position, piece));
    }

    private ClosedChannelException fail(EtcdError error) {
        sink.fail(error);
        return new ClosedChannelException();
    }
}

package turtlelab.node.grpc.stream;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import turtlelab.node.base.TimeSource;
import turtlelab.node.base.concurrent.TimeSlice;
import turtlelab.node.grpc.EtcdError;

/**
 * A sender of responses whose last field stays in the store. It sends at the client's pace, and drops its piece when
 * the client pauses, to read it again later. So a stalled client holds only its send buffer, however large the
 * response is. The call fails if its client stalls while the field holds what others need.
 */
public final class StoredResponseSender {
    /** A piece is dropped when its client has read nothing for this long. */
    private static final Duration IDLE_TIMEOUT = Duration.ofMillis(20);

    /** A piece is dropped after this time in any case, since other streams may wait for its memory. */
    private static final Duration HOLD_TIMEOUT = Duration.ofMillis(200);

    /** gRPC's limit on a message, less room for the envelope. */
    private static final int MAX_FIELD_BYTES = Integer.MAX_VALUE - 1024;

    private final PartSink sink;
    private final Duration stallTimeout;
    private final TimeSlice slice = new TimeSlice();
    private final ClientWaiter client;
    private final PieceLoader loader;
    private final StoredField field;

    /** The bytes of the field, in protobuf's encoding, from the current piece on. */
    private long bytesLeft;

    private int pieceNumber;

    /** How much of the current piece has been sent. */
    private int offset;

    public StoredResponseSender(PartSink sink, ClientWaiter client, PieceLoader loader, StoredField field) {
        this(sink, client, loader, field, PacedStream.TIMEOUT);
    }

    StoredResponseSender(
            PartSink sink, ClientWaiter client, PieceLoader loader, StoredField field, Duration stallTimeout) {
        this.stallTimeout = stallTimeout;
        this.sink = sink;
        this.client = client;
        this.loader = loader;
        this.field = field;
    }

    /**
     * Sends the next pieces of the field as one response, and blocks until it has left.
     *
     * @param envelope the response without the field
     * @param fieldBytes the size of those pieces in protobuf's encoding
     * @throws ClosedChannelException if the call has ended, or was failed here
     */
    public void send(Message envelope, long fieldBytes) throws ClosedChannelException {
        if (fieldBytes > MAX_FIELD_BYTES) {
            throw fail(EtcdError.ANSWER_TOO_LARGE);
        }
        bytesLeft = fieldBytes;
        awaitDrained();
        do {
            sendFromPiece(envelope, (int) fieldBytes);
            slice.pauseIfExpired();
            awaitDrained();
        } while (bytesLeft > 0);
    }

    private void awaitDrained() throws ClosedChannelException {
        while (!client.await(this::isDrained, stallTimeout)) {
            if (field.holdsResources()) {
                throw fail(EtcdError.TIMED_OUT);
            }
        }
    }

    private boolean isDrained() {
        return sink.buffer().isEmpty() && sink.isReady();
    }

    private void sendFromPiece(Message envelope, int fieldBytes) throws ClosedChannelException {
        var piece = loader.load(field, () -> readPiece(envelope, fieldBytes), client);
        try {
            sendParts(piece.bytes(), piece.fieldBytes() == bytesLeft);
            if (offset == piece.bytes().size()) {
                offset = 0;
                bytesLeft -= piece.fieldBytes();
                pieceNumber++;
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

    private PieceLoader.EncodedPiece readPiece(Message envelope, int fieldBytes) {
        var format = sink.buffer().format();
        var elements = field.read(pieceNumber);
        int size = ProtobufFormat.sizeOf(field.descriptor(), elements);
        boolean isFirst = bytesLeft == fieldBytes;
        var bytes = format.encodeElements(field.descriptor(), elements, isFirst);
        if (isFirst) {
            bytes = format.encodeBeginning(envelope, field.descriptor(), fieldBytes)
                    .concat(bytes);
        }
        if (size == bytesLeft) {
            bytes = bytes.concat(format.encodeEnd(field.descriptor()));
        }
        return new PieceLoader.EncodedPiece(bytes, size);
    }

    private ClosedChannelException fail(EtcdError error) {
        sink.fail(error);
        return new ClosedChannelException();
    }
}

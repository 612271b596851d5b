package turtlelab.node.grpc.server;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.Status;
import java.nio.channels.ClosedChannelException;
import java.util.Iterator;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.api.RangeResponse;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.MemoryReservation;
import turtlelab.node.grpc.RangeParts;
import turtlelab.node.grpc.admission.Http2Call;
import turtlelab.node.grpc.stream.ClientWaiter;
import turtlelab.node.grpc.stream.PartSink;
import turtlelab.node.grpc.stream.PieceLoader;
import turtlelab.node.grpc.stream.ProtobufFormat;
import turtlelab.node.grpc.stream.SendBudget;
import turtlelab.node.grpc.stream.SendBuffer;
import turtlelab.node.grpc.stream.StoredField;
import turtlelab.node.grpc.stream.StoredResponseSender;

/**
 * The link between a unary Range call and a {@link StoredResponseSender}. gRPC would buffer the whole message, so the
 * parts and the status go straight to the HTTP/2 stream.
 */
final class LargeRangeSender implements PartSink {
    private static final Logger LOG = LoggerFactory.getLogger(LargeRangeSender.class);

    private final Http2Call call;
    private final GrpcTraffic traffic;
    private final SendBuffer buffer;
    private final ClientWaiter client = new ClientWaiter();

    LargeRangeSender(Http2Call call, SendBudget budget, GrpcTraffic traffic) {
        this.call = call;
        this.traffic = traffic;
        this.buffer = new SendBuffer(budget, new ProtobufFormat());
    }

    /** Sends on a virtual thread, which closes the reservation. */
    void start(Message summary, RangeParts parts, MemoryReservation reservation) {
        Thread.ofVirtual().name("range-stream").start(() -> {
            try (reservation) {
                // The reservation covers the pieces, so the range need not take turns with the streams.
                var loader = new PieceLoader(Long.MAX_VALUE);
                new StoredResponseSender(this, client, loader, new StoredKeys(parts))
                        .send(summary, parts.serializedSize());
                end(Status.OK);
            } catch (ClosedChannelException _) {
                LOG.debug("a range was closed before it was complete");
            } catch (RuntimeException e) {
                LOG.error("a range could not be sent", e);
                fail(EtcdError.INTERNAL);
            } finally {
                buffer.close();
            }
        });
    }

    @Override
    public void sendPart(byte[] part, boolean isLast) {
        long amount = buffer.add(part.length);
        traffic.countSent(part.length);
        var _ = call.write(part).addListener(written -> {
            if (!written.isSuccess()) {
                client.close();
            } else if (buffer.release(amount)) {
                client.wake();
            }
        });
    }

    @Override
    public SendBuffer buffer() {
        return buffer;
    }

    @Override
    public boolean isReady() {
        return buffer.isReady();
    }

    @Override
    public void fail(EtcdError error) {
        end(error.status());
    }

    private void end(Status status) {
        if (call.context().channel().isActive()) {
            call.context().executor().execute(() -> call.end(status));
        }
    }

    /** The keys of the range. They can only be read in order, so the current piece is kept. */
    private static final class StoredKeys implements StoredField {
        private final Iterator<RangeResponse> parts;
        private List<? extends Message> current = List.of();
        private int currentNumber = -1;

        StoredKeys(RangeParts parts) {
            this.parts = parts.iterator();
        }

        @Override
        public FieldDescriptor descriptor() {
            return RangeResponse.getDescriptor().findFieldByNumber(RangeResponse.KVS_FIELD_NUMBER);
        }

        @Override
        public List<? extends Message> read(int piece) {
            if (piece != currentNumber) {
                current = parts.next().getKvsList();
                currentNumber = piece;
            }
            return current;
        }

        @Override
        public boolean holdsResources() {
            return true;
        }
    }
}

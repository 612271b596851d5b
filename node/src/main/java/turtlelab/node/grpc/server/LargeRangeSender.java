package turtlelab.node.grpc.server;

import com.google.protobuf.Message;
import io.grpc.Status;
import io.netty.channel.ChannelFuture;
import java.nio.ByteBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.concurrent.TimeSlice;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.MemoryReservation;
import turtlelab.node.grpc.RangeParts;
import turtlelab.node.grpc.admission.Http2Call;
import turtlelab.node.grpc.stream.PacedStream;

/**
 * A sender of one range response at the client's pace. gRPC would buffer the whole message, so its
 * length is computed first and its parts go straight to the HTTP/2 stream.
 */
record LargeRangeSender(Http2Call call, GrpcTraffic traffic) {
    private static final Logger LOG = LoggerFactory.getLogger(LargeRangeSender.class);

    /** Sends on a virtual thread, which closes the reservation. */
    void start(Message summary, RangeParts parts, MemoryReservation reservation) {
        Thread.ofVirtual().name("range-stream").start(() -> {
            Status status;
            try (reservation) {
                status = send(summary, parts);
            } catch (RuntimeException e) {
                LOG.error("a range could not be sent", e);
                status = EtcdError.INTERNAL.status();
            }
            end(status);
        });
    }

    private Status send(Message summary, RangeParts parts) {
        long size = summary.getSerializedSize() + parts.serializedSize();
        if (size > Integer.MAX_VALUE) {
            var why = "the range exceeds gRPC's limit of 2 GiB; use a limit or RangeStream";
            LOG.warn(why);
            return Status.RESOURCE_EXHAUSTED.withDescription(why);
        }
        var inFlight = call.write(
                ByteBuffer.allocate(1 + Integer.BYTES).putInt(1, (int) size).array());
        var slice = new TimeSlice();
        for (var part : parts) {
            var bytes = part.toByteArray();
            if (!isSent(inFlight)) {
                return EtcdError.TIMED_OUT.status();
            }
            inFlight = call.write(bytes);
            traffic.countSent(bytes.length);
            slice.pauseIfExpired();
        }
        return isSent(call.write(summary.toByteArray())) ? Status.OK : EtcdError.TIMED_OUT.status();
    }

    private static boolean isSent(ChannelFuture write) {
        return write.awaitUninterruptibly(PacedStream.TIMEOUT.toMillis()) && write.isSuccess();
    }

    private void end(Status status) {
        if (call.context().channel().isActive()) {
            call.context().executor().execute(() -> call.end(status));
        }
    }
}

package turtlelab.node.grpc.server;

import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import java.util.concurrent.atomic.LongAdder;

/** Counters of all gRPC message bytes received and sent since startup. Thread-safe. */
public final class GrpcTraffic extends ServerStreamTracer.Factory {
    private final LongAdder received = new LongAdder();
    private final LongAdder sent = new LongAdder();
    private final ServerStreamTracer counting = new ServerStreamTracer() {
        @Override
        public void inboundUncompressedSize(long bytes) {
            received.add(bytes);
        }

        @Override
        public void outboundUncompressedSize(long bytes) {
            sent.add(bytes);
        }
    };

    /** All calls share one stateless tracer. */
    @Override
    public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
        return counting;
    }

    public long receivedBytes() {
        return received.sum();
    }

    public long sentBytes() {
        return sent.sum();
    }

    /** Counts bytes that bypass the tracer. */
    void countSent(long bytes) {
        sent.add(bytes);
    }
}

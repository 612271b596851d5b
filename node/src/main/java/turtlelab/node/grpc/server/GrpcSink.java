package turtlelab.node.grpc.server;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.function.ToIntFunction;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.admission.Http2Call;
import turtlelab.node.grpc.stream.ProtobufFormat;
import turtlelab.node.grpc.stream.ResponseSink;
import turtlelab.node.grpc.stream.SendBudget;
import turtlelab.node.grpc.stream.SendBuffer;

/**
 * The sink of a streaming gRPC call. gRPC bounds only each call's buffer, so the sink counts its messages in the shared
 * budget until gRPC reports that all have left. Parts of a message go straight to the HTTP/2 stream.
 */
final class GrpcSink<A> implements ResponseSink<A> {
    /** A smaller request stays in its budget until the next one, which saves a task for each keepalive. */
    private static final int MAX_KEPT_REQUEST_BYTES = 128;

    private final ServerCall<?, A> call;
    private final Http2Call stream = Http2Call.starting();
    private final ToIntFunction<A> size;
    private final SendBuffer buffer;
    private final GrpcTraffic traffic;
    private Runnable readyListener = () -> {};
    private boolean headersSent;
    private volatile int requestBytes;

    /** The part of the buffer's account that is in gRPC's hands. */
    private long messageBytes;

    GrpcSink(ServerCall<?, A> call, ToIntFunction<A> size, SendBudget budget, GrpcTraffic traffic) {
        this.call = call;
        this.size = size;
        this.buffer = new SendBuffer(budget, new ProtobufFormat());
        this.traffic = traffic;
        call.setOnReadyThreshold(1); // For gRPC, "ready" now means that nothing is buffered.
    }

    /** Notes the size of the newest request. The call has handled it when it asks for more. */
    void setRequestBytes(int bytes) {
        requestBytes = bytes;
    }

    /** Sets what runs when a full buffer has space again. Event loop. */
    void setReadyListener(Runnable listener) {
        readyListener = listener;
    }

    @Override
    public synchronized void send(A response) {
        if (call.isCancelled()) {
            return;
        }
        sendHeadersOnce();
        messageBytes += buffer.add(size.applyAsInt(response));
        call.sendMessage(response);
    }

    @Override
    public synchronized void sendPart(byte[] part, boolean isLast) {
        if (call.isCancelled()) {
            return;
        }
        sendHeadersOnce();
        long amount = buffer.add(part.length);
        traffic.countSent(part.length);
        var _ = stream.writeAfterHeaders(part).addListener(_ -> release(amount));
    }

    private void sendHeadersOnce() {
        if (!headersSent) {
            headersSent = true;
            call.sendHeaders(new Metadata());
        }
    }

    /** Handles gRPC's report of an empty buffer, which another message may have overtaken. Event loop. */
    void releaseSentMessages() {
        long amount;
        synchronized (this) {
            amount = call.isReady() ? messageBytes : 0;
            messageBytes -= amount;
        }
        release(amount);
    }

    private void release(long amount) {
        if (buffer.release(amount)) {
            readyListener.run();
        }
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
    public void requestMore(int requests) {
        if (requestBytes > MAX_KEPT_REQUEST_BYTES) {
            stream.releaseRequest();
        }
        call.request(requests);
    }

    @Override
    public void end() {
        close(Status.OK);
    }

    @Override
    public void fail(EtcdError error) {
        close(error.status());
    }

    private void close(Status status) {
        if (!call.isCancelled()) {
            call.close(status, new Metadata());
        }
    }
}

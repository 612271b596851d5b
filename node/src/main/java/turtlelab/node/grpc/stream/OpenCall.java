package turtlelab.node.grpc.stream;

import io.grpc.Metadata;
import io.grpc.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.grpc.CallCounter;
import turtlelab.node.grpc.EtcdError;

/**
 * An open streaming call, between its transport and its server. It enforces the contracts of {@link
 * ResponseSink} and {@link StreamListener}: sends are serialized, nothing is sent after the end,
 * the end is reported and counted once, and an exception fails the call instead of the transport.
 */
public final class OpenCall<Q, A> implements StreamListener<Q>, ResponseSink<A> {
    private static final Logger LOG = LoggerFactory.getLogger(OpenCall.class);

    private final String name;
    private final ResponseSink<A> transport;
    private final CallCounter counter;
    private StreamListener<Q> server = StreamListener.noop();
    private Status.Code outcome = Status.Code.CANCELLED;
    private volatile boolean ended;

    OpenCall(String name, ResponseSink<A> transport, CallCounter counter) {
        this.name = name;
        this.transport = transport;
        this.counter = counter;
    }

    void open(StreamServer<Q, A> handler, Metadata headers) {
        guarded(() -> server = handler.open(this, headers));
    }

    @Override
    public void request(Q request) {
        if (!ended) {
            counter.receive();
            guarded(() -> server.request(request));
        }
    }

    @Override
    public void unreadable(EtcdError error) {
        fail(error);
    }

    @Override
    public void halfClosed() {
        if (!ended) {
            guarded(server::halfClosed);
        }
    }

    @Override
    public void ready() {
        if (!ended) {
            guarded(server::ready);
        }
    }

    @Override
    public void closed() {
        synchronized (this) {
            ended = true;
        }
        transport.buffer().close();
        counter.end(outcome);
        guarded(server::closed);
    }

    @Override
    public synchronized void send(A response) {
        if (!ended) {
            counter.send();
            transport.send(response);
        }
    }

    @Override
    public synchronized void sendPart(byte[] part, boolean isLast) {
        if (!ended) {
            if (isLast) {
                counter.send();
            }
            transport.sendPart(part, isLast);
        }
    }

    @Override
    public SendBuffer buffer() {
        return transport.buffer();
    }

    @Override
    public boolean isReady() {
        return !ended && transport.isReady();
    }

    @Override
    public void requestMore(int requests) {
        if (!ended) {
            transport.requestMore(requests);
        }
    }

    @Override
    public synchronized void end() {
        if (!ended) {
            ended = true;
            outcome = Status.Code.OK;
            transport.end();
        }
    }

    @Override
    public synchronized void fail(EtcdError error) {
        if (!ended) {
            ended = true;
            outcome = error.code();
            transport.fail(error);
        }
    }

    private void guarded(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException e) {
            LOG.error("{} failed with an internal error", name, e);
            fail(EtcdError.INTERNAL);
        }
    }
}

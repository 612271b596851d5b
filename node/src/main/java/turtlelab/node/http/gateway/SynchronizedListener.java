package turtlelab.node.http.gateway;

import turtlelab.node.grpc.stream.StreamListener;

/** A stream listener that serializes the callbacks of the reader and writer threads. */
final class SynchronizedListener<Q> implements StreamListener<Q> {
    private final StreamListener<Q> delegate;
    private boolean isClosed;

    SynchronizedListener(StreamListener<Q> delegate) {
        this.delegate = delegate;
    }

    @Override
    public synchronized void request(Q request) {
        if (!isClosed) {
            delegate.request(request);
        }
    }

    @Override
    public synchronized void halfClosed() {
        if (!isClosed) {
            delegate.halfClosed();
        }
    }

    @Override
    public synchronized void ready() {
        if (!isClosed) {
            delegate.ready();
        }
    }

    @Override
    public synchronized void closed() {
        if (!isClosed) {
            isClosed = true;
            delegate.closed();
        }
    }
}

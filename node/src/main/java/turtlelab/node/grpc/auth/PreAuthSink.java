package turtlelab.node.grpc.auth;

import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.stream.ResponseSink;
import turtlelab.node.grpc.stream.SendBuffer;
import turtlelab.node.replica.Replica;

/**
 * A response sink for a stream opened while this member had auth disabled. Once auth is enabled it
 * fails the stream, and clients reconnect automatically.
 */
record PreAuthSink<A>(ResponseSink<A> delegate, Replica replica) implements ResponseSink<A> {
    @Override
    public void send(A response) {
        if (replica.state().accounts().enabled()) {
            delegate.fail(EtcdError.AUTH_BEGUN);
        } else {
            delegate.send(response);
        }
    }

    @Override
    public void sendPart(byte[] part, boolean isLast) {
        if (replica.state().accounts().enabled()) {
            delegate.fail(EtcdError.AUTH_BEGUN);
        } else {
            delegate.sendPart(part, isLast);
        }
    }

    @Override
    public SendBuffer buffer() {
        return delegate.buffer();
    }

    @Override
    public boolean isReady() {
        return delegate.isReady();
    }

    @Override
    public void requestMore(int requests) {
        delegate.requestMore(requests);
    }

    @Override
    public void end() {
        delegate.end();
    }

    @Override
    public void fail(EtcdError error) {
        delegate.fail(error);
    }
}

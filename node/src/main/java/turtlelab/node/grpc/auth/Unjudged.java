package turtlelab.node.grpc.auth;

import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.stream.Caller;
import turtlelab.node.replica.Replica;

/**
 * A response sink for a stream opened while this member had auth disabled. Once auth is enabled it fails the stream, and clients reconnect automatically.
 */
record Unjudged<A>(Caller<A> caller, Replica replica) implements Caller<A> {
    @Override
    public void send(A answer) {
        if (replica.state().accounts().enabled()) {
            caller.fail(EtcdError.AUTH_BEGUN);
        } else {
            caller.send(answer);
        }
    }

    @Override
    public boolean isReady() {
        return caller.isReady();
    }

    @Override
    public void ask(int requests) {
        caller.ask(requests);
    }

    @Override
    public void end() {
        caller.end();
    }

    @Override
    public void fail(EtcdError error) {
        caller.fail(error);
    }
}

package turtlelab.node.grpc.lock;

import io.grpc.Metadata;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.auth.Guard;
import turtlelab.node.grpc.stream.Caller;
import turtlelab.node.grpc.stream.Conversation;
import turtlelab.node.grpc.stream.StreamServer;
import turtlelab.node.lease.queue.Waiter;
import turtlelab.node.state.auth.Asker;
import turtlelab.node.state.auth.Demand;

/**
 * A server for single-request calls that may block indefinitely. Each runs on its own virtual thread, whose waits are cancelled when the client disconnects.
 */
final class WaitingCall<Q, A> implements StreamServer<Q, A> {
    private static final Logger LOG = LoggerFactory.getLogger(WaitingCall.class);

    /** Calls of one kind that may wait at once; more are refused as overload. */
    private static final int MOST = 10_000;

    private static final Duration LOOK = Duration.ofMinutes(1);

    private final String name;
    private final Guard guard;
    private final Function<Q, Demand> demand;
    private final Answering<Q, A> answering;
    private final Semaphore free = new Semaphore(MOST);

    /**
 * A handler that responds and ends the call.
 */
    interface Answering<Q, A> {
        void answer(Q request, Client<A> client) throws InterruptedException;
    }

    WaitingCall(String name, Guard guard, Function<Q, Demand> demand, Answering<Q, A> answering) {
        this.guard = guard;
        this.demand = demand;
        this.name = name;
        this.answering = answering;
    }

    @Override
    public Conversation<Q> open(Caller<A> caller, Metadata headers) {
        return new Call(caller, guard.asker(headers).lasting());
    }

    /**
 * The handler's view of the client.
 */
    static final class Client<A> {
        private final Caller<A> caller;
        private final Asker asker;
        private final Waiter waiter = new Waiter();

        private Client(Caller<A> caller, Asker asker) {
            this.asker = asker;
            this.caller = caller;
        }

        Asker asker() {
            return asker;
        }

        /**
 * The call's waiter, which is cancelled when the client disconnects.
 */
        Waiter waiter() {
            return waiter;
        }

        /**
 * Sends one of several responses, waiting until the client is ready.
 */
        void send(A answer) throws InterruptedException {
            if (!caller.isReady()) {
                while (!caller.isReady()) {
                    waiter.await(LOOK);
                }
                waiter.wake(); // The consumed wakeup may have signalled a key change.
            }
            caller.send(answer);
        }

        /**
 * Sends the only response and ends the call.
 */
        void finish(A answer) {
            caller.send(answer);
            caller.end();
        }

        void fail(EtcdError error) {
            caller.fail(error);
        }
    }

    private final class Call implements Conversation<Q> {
        private final Caller<A> caller;
        private final Client<A> client;
        private boolean asked;

        Call(Caller<A> caller, Asker asker) {
            this.caller = caller;
            this.client = new Client<>(caller, asker);
        }

        @Override
        public void request(Q request) {
            if (asked || !free.tryAcquire()) {
                caller.fail(asked ? EtcdError.INTERNAL : EtcdError.TOO_MANY_REQUESTS);
                return;
            }
            asked = true;
            Thread.ofVirtual().name(name).start(() -> run(request));
            caller.ask(1); // None is expected, but only a read detects a disconnect.
        }

        @Override
        public void halfClosed() {
            if (!asked) {
                caller.fail(EtcdError.INTERNAL);
            }
        }

        @Override
        public void ready() {
            client.waiter.wake();
        }

        @Override
        public void closed() {
            client.waiter.sendAway();
        }

        private void run(Q request) {
            try {
                var refusal = guard.refusal(client.asker, demand.apply(request));
                if (refusal.isPresent()) {
                    caller.fail(Errors.of(refusal.get()));
                } else {
                    answering.answer(request, client);
                }
            } catch (InterruptedException _) {
                caller.end(); // The client disconnected, or the node is stopping.
            } catch (RuntimeException bug) {
                LOG.error("{} failed with an internal error", name, bug);
                caller.fail(EtcdError.INTERNAL);
            } finally {
                free.release();
            }
        }
    }
}

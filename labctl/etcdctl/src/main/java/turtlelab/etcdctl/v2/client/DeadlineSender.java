package turtlelab.etcdctl.v2.client;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import turtlelab.common.base.Deadline;
import turtlelab.etcdctl.http.HttpTransport;
import turtlelab.etcdctl.http.NoReplyException;
import turtlelab.etcdctl.http.V2HttpRequest;
import turtlelab.etcdctl.http.V2Reply;

/**
 * A sender that uses its own thread, so that slow DNS or a trickling response cannot outlast a
 * deadline.
 */
final class DeadlineSender {

    private DeadlineSender() {}

    static V2Reply send(HttpTransport transport, String endpoint, V2HttpRequest request, Optional<Deadline> deadline)
            throws NoReplyException, V2UnavailableException {
        return deadline.isPresent()
                ? before(deadline.get(), transport, endpoint, request)
                : transport.execute(endpoint, request);
    }

    private static V2Reply before(Deadline deadline, HttpTransport transport, String endpoint, V2HttpRequest request)
            throws NoReplyException, V2UnavailableException {
        if (deadline.isOver()) throw V2UnavailableException.timedOut();
        var reply = new CompletableFuture<V2Reply>();
        Thread.ofVirtual().name("v2-request").start(() -> complete(reply, transport, endpoint, request));
        try {
            return reply.get(deadline.left().toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException _) {
            throw V2UnavailableException.timedOut();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof NoReplyException none) throw none;
            throw new IllegalStateException(e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new NoReplyException("interrupted", true);
        }
    }

    private static void complete(
            CompletableFuture<V2Reply> reply, HttpTransport transport, String endpoint, V2HttpRequest request) {
        try {
            reply.complete(transport.execute(endpoint, request));
        } catch (NoReplyException | RuntimeException e) {
            reply.completeExceptionally(e);
        }
    }
}

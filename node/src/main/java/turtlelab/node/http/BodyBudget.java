package turtlelab.node.http;

import io.javalin.http.Context;
import java.util.concurrent.ExecutionException;
import turtlelab.node.listener.admission.RequestBudget;

/**
 * A filter that charges HTTP/1 bodies to the shared request budget before they are read. Small
 * requests never wait; large ones queue for memory.
 */
final class BodyBudget {
    /** No route reads more of a body, whatever the client declares. */
    static final int MAX_BODY_BYTES = 10 << 20;

    /** Reading and parsing copies a body. */
    private static final int COPIES = 2;

    private static final String CHARGED = BodyBudget.class.getName();

    private final RequestBudget budget;

    BodyBudget(RequestBudget budget) {
        this.budget = budget;
    }

    /**
     * Charges a request until {@link #release}; a body of unknown length is charged the maximum.
     *
     * @return false if no memory became available in time
     */
    boolean admit(Context request) throws InterruptedException {
        long declared = request.req().getContentLengthLong();
        boolean chunked = request.header("Transfer-Encoding") != null;
        long charge = COPIES * (chunked ? MAX_BODY_BYTES : Math.max(declared, 0));
        if (charge == 0) {
            return true;
        }
        if (!isAdmitted(charge)) {
            return false;
        }
        request.attribute(CHARGED, charge);
        return true;
    }

    private boolean isAdmitted(long charge) throws InterruptedException {
        if (RequestBudget.isSmall(charge)) {
            return budget.tryAcquire(charge);
        }
        try {
            return budget.acquire(charge).get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("waiting for request memory failed unexpectedly", e);
        }
    }

    /** Gives back what the request was charged, if anything. */
    void release(Context request) {
        Long charge = request.attribute(CHARGED);
        if (charge != null) {
            request.attribute(CHARGED, null);
            budget.release(charge);
        }
    }
}

package turtlelab.etcdctl.client;

import io.grpc.Status;

/** Thrown when a gRPC call fails or its outcome is unknown. */
public final class GrpcCallException extends Exception {

    private static final long serialVersionUID = 1;

    private final String endpoint;
    private final Status status;
    private final boolean wasSent;

    GrpcCallException(String endpoint, Status status, boolean wasSent) {
        super(endpoint + ": " + status);
        this.endpoint = endpoint;
        this.status = status;
        this.wasSent = wasSent;
    }

    /** The endpoint that failed last. */
    public String endpoint() {
        return endpoint;
    }

    public Status status() {
        return status;
    }

    /** Whether the endpoint may have received and applied the request. */
    public boolean wasSent() {
        return wasSent;
    }

    /** Whether another endpoint may do better. */
    public boolean isUnavailable() {
        return status.getCode() == Status.Code.UNAVAILABLE;
    }

    /** Whether the deadline expired before a response. */
    public boolean isTimeout() {
        return status.getCode() == Status.Code.DEADLINE_EXCEEDED;
    }
}

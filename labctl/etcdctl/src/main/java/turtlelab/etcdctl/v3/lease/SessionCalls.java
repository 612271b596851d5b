package turtlelab.etcdctl.v3.lease;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.Status;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import turtlelab.api.KVGrpc;
import turtlelab.api.RangeRequest;
import turtlelab.api.RangeResponse;
import turtlelab.etcdctl.client.GrpcCallException;
import turtlelab.etcdctl.client.GrpcCluster;
import turtlelab.etcdctl.client.GrpcClusterFactory;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.v3.CtlErrors;

/** The blocking acquire and hold steps that {@code lock} and {@code elect} share. */
final class SessionCalls {

    private static final int MAX_ATTEMPTS = 4;

    private SessionCalls() {}

    /** A call that is safe to retry. */
    interface Retryable<T> {
        T make(GrpcCluster cluster) throws GrpcCallException;
    }

    /** Retries a call that fails during a leader election. */
    static <T> T acrossElection(Supplier<GrpcCluster> opener, Retryable<T> call) throws GrpcCallException {
        for (int tried = 1; ; tried++) {
            try (var cluster = opener.get()) {
                return call.make(cluster);
            } catch (GrpcCallException e) {
                if (tried == MAX_ATTEMPTS || !(isLost(e) || e.isTimeout())) {
                    throw e;
                }
            }
        }
    }

    /** etcd's lock and election services pass these messages on without their status code. */
    private static boolean isLost(GrpcCallException failure) {
        var message = String.valueOf(failure.status().getDescription());
        return (failure.isUnavailable() && failure.wasSent())
                || message.startsWith("etcdserver: request timed out")
                || message.equals("etcdserver: leader changed");
    }

    /**
     * Makes a call without a timeout. Returns empty if the serving member was lost: it may still
     * delete our queue key, so the caller must retry with another lease.
     *
     * @throws CtlException if this thread is interrupted
     */
    static <T> Optional<T> call(GrpcClusterFactory clusterFactory, Function<Channel, T> call) throws GrpcCallException {
        try (var cluster = clusterFactory.withoutTimeout()) {
            return Optional.of(cluster.write(call));
        } catch (GrpcCallException e) {
            if (Thread.interrupted() || e.status().getCode() == Status.Code.CANCELLED) {
                throw new CtlException(CtlErrors.FAILED, "Error: context canceled");
            }
            if (isLost(e)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Reads one key. */
    static RangeResponse get(GrpcClusterFactory clusterFactory, ByteString key) throws GrpcCallException {
        var request = RangeRequest.newBuilder().setKey(key).build();
        return acrossElection(
                clusterFactory::withTimeout,
                it -> it.read(channel -> KVGrpc.newBlockingStub(channel).range(request)));
    }

    /**
     * Waits until this thread is interrupted.
     *
     * @param lost the error when the session is lost before that
     */
    static void hold(CtlSession session, String lost) {
        try {
            session.awaitLoss();
        } catch (InterruptedException _) { // the normal end of a hold
            return;
        }
        throw new CtlException(CtlErrors.FAILED, lost);
    }
}

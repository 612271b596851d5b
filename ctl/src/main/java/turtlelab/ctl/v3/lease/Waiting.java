package turtlelab.ctl.v3.lease;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.grpc.Channel;
import io.grpc.Status;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import turtlelab.ctl.client.CallFailed;
import turtlelab.ctl.client.Clusters;
import turtlelab.ctl.client.GrpcCluster;
import turtlelab.ctl.flag.CtlFailure;
import turtlelab.ctl.v3.Failures;

/**
 * The blocking acquire and hold steps that {@code lock} and {@code elect} share.
 */
final class Waiting {

    private static final int TRIES = 4;

    private Waiting() {}

    /**
 * A call that is safe to retry.
 */
    interface Harmless<T> {
        T make(GrpcCluster cluster) throws CallFailed;
    }

    /**
 * Retries a call that fails during a leader election.
 */
    static <T> T acrossElection(Supplier<GrpcCluster> opener, Harmless<T> call) throws CallFailed {
        for (int tried = 1; ; tried++) {
            try (var cluster = opener.get()) {
                return call.make(cluster);
            } catch (CallFailed e) {
                if (tried == TRIES || !(isLost(e) || e.isTimeout())) {
                    throw e;
                }
            }
        }
    }

    /**
 * etcd's lock and election services pass these messages on without their status code.
 */
    private static boolean isLost(CallFailed failure) {
        var words = String.valueOf(failure.status().getDescription());
        return (failure.isUnavailable() && failure.wasSent())
                || words.startsWith("etcdserver: request timed out")
                || words.equals("etcdserver: leader changed");
    }

    /**
 * Makes a call without a timeout. Returns empty if the serving member was lost: it may still delete our queue key, so the caller must retry with another lease.
 * @throws CtlFailure if this thread is interrupted
 */
    static <T> Optional<T> call(Clusters clusters, Function<Channel, T> call) throws CallFailed {
        try (var cluster = clusters.patient()) {
            return Optional.of(cluster.write(call));
        } catch (CallFailed e) {
            if (Thread.interrupted() || e.status().getCode() == Status.Code.CANCELLED) {
                throw new CtlFailure(Failures.FAILED, "Error: context canceled");
            }
            if (isLost(e)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /**
 * Reads one key.
 */
    static RangeResponse get(Clusters clusters, ByteString key) throws CallFailed {
        var request = RangeRequest.newBuilder().setKey(key).build();
        return acrossElection(
                clusters::limited,
                it -> it.read(channel -> KVGrpc.newBlockingStub(channel).range(request)));
    }

    /**
     * Waits until this thread is interrupted.
     *
     * @param lost the error when the session is lost before that
     */
    static void hold(Session session, String lost) {
        try {
            session.awaitLoss();
        } catch (InterruptedException _) { // the normal end of a hold
            return;
        }
        throw new CtlFailure(Failures.FAILED, lost);
    }
}

package turtlelab.node.soak.client;

import io.grpc.StatusRuntimeException;
import java.net.ConnectException;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import turtlelab.node.grpc.EtcdError;

/** The outcome of a write, as known to the client. */
sealed interface WriteResult {
    /** Done at this revision, or index of the v2 keys. */
    record Done(long revision) implements WriteResult {}

    /** The write will never be applied. */
    record Refused(String why) implements WriteResult {}

    /** The write may have been applied, or may be applied later. */
    record Unknown(String why) implements WriteResult {}

    /** Some errors guarantee that nothing was applied. */
    Set<String> REFUSALS = Set.of(
            EtcdError.NO_LEADER.text(),
            EtcdError.TOO_MANY_REQUESTS.text(),
            EtcdError.STOPPED.text(),
            EtcdError.LEARNER_CANNOT.text(),
            EtcdError.LEASE_NOT_FOUND.text());

    static WriteResult of(StatusRuntimeException failure) {
        var text = String.valueOf(failure.getStatus().getDescription());
        return REFUSALS.contains(text) ? new Refused(text) : of(text, failure.getCause());
    }

    /** A client that could not connect has sent nothing. */
    static WriteResult of(String text, @Nullable Throwable cause) {
        return cause instanceof ConnectException ? new Refused(text) : new Unknown(text);
    }
}

package turtlelab.common.membership.join;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import turtlelab.common.base.Clock;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.RemoteMember;

/**
 * A loop that retries a change until the outcome is definite. etcd rejects changes until its peers
 * have been connected for five seconds, and members may forward calls to a leader that has just
 * died.
 */
record RetryLoop(GatewayCluster cluster, Clock clock) {
    static final Duration TIMEOUT = Duration.ofSeconds(12);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

    /** One attempt. */
    interface Attempt<T> {
        /**
         * Makes the attempt.
         *
         * @param maybeApplied whether an earlier attempt may have taken effect
         */
        T run(boolean maybeApplied) throws IOException, GatewayException;
    }

    /** Returns the result, or throws a permanent error or, on timeout, the last failure. */
    <T> T retry(Attempt<T> attempt) throws IOException, GatewayException, InterruptedException {
        var begin = clock.nanos();
        var maybeApplied = false;
        while (true) {
            try {
                return attempt.run(maybeApplied);
            } catch (IOException | GatewayException e) {
                var retryable = !(e instanceof GatewayException refused) || refused.isRetryable();
                if (!retryable || clock.since(begin).compareTo(TIMEOUT) >= 0) {
                    throw e;
                }
                maybeApplied |=
                        !(e instanceof GatewayException refused) || refused.isIndeterminate();
                clock.pause(RETRY_INTERVAL);
            }
        }
    }

    List<RemoteMember> remove(long id) throws IOException, GatewayException, InterruptedException {
        return retry(
                maybeApplied -> {
                    try {
                        return cluster.remove(id);
                    } catch (GatewayException e) {
                        if (maybeApplied && e.isMemberNotFound()) {
                            return cluster.members();
                        }
                        throw e;
                    }
                });
    }

    GatewayCluster.Changed add(List<String> peerUrls, boolean learner)
            throws IOException, GatewayException, InterruptedException {
        return retry(
                maybeApplied -> {
                    try {
                        return cluster.add(peerUrls, learner);
                    } catch (GatewayException e) {
                        if (maybeApplied) {
                            return addedBefore(peerUrls, e);
                        }
                        throw e;
                    }
                });
    }

    /**
     * A repeated add is rejected for duplicate URLs, as a second learner, or to protect the quorum.
     */
    private GatewayCluster.Changed addedBefore(List<String> peerUrls, GatewayException refusal)
            throws IOException, GatewayException {
        var members = cluster.members();
        return members.stream()
                .filter(it -> it.isUnstartedAt(peerUrls))
                .map(it -> new GatewayCluster.Changed(it, members))
                .findFirst()
                .orElseThrow(() -> refusal);
    }
}

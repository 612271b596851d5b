package turtlelab.join.elastic;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import turtlelab.join.base.Clock;
import turtlelab.join.cluster.Cluster;
import turtlelab.join.cluster.ClusterRefused;
import turtlelab.join.cluster.Member;

/**
 * A loop that retries a change until the outcome is definite. etcd rejects changes until its peers have been connected for five seconds, and members may forward calls to a leader that has just died.
 */
record Insistence(Cluster cluster, Clock clock) {
    static final Duration LONGEST = Duration.ofSeconds(12);
    private static final Duration PAUSE = Duration.ofMillis(500);

    /** One attempt. */
    interface Call<T> {
        /**
 * Makes the attempt.
 * @param unsure whether an earlier attempt may have taken effect
 */
        T make(boolean unsure) throws IOException, ClusterRefused;
    }

    /**
 * Returns the result, or throws a permanent error or, on timeout, the last failure.
 */
    <T> T on(Call<T> call) throws IOException, ClusterRefused, InterruptedException {
        var begin = clock.nanos();
        var unsure = false;
        while (true) {
            try {
                return call.make(unsure);
            } catch (IOException | ClusterRefused e) {
                var passing = !(e instanceof ClusterRefused refused) || refused.passing();
                if (!passing || clock.since(begin).compareTo(LONGEST) >= 0) {
                    throw e;
                }
                unsure |= !(e instanceof ClusterRefused refused) || refused.leavesOpen();
                clock.pause(PAUSE);
            }
        }
    }

    List<Member> remove(long id) throws IOException, ClusterRefused, InterruptedException {
        return on(
                unsure -> {
                    try {
                        return cluster.remove(id);
                    } catch (ClusterRefused e) {
                        if (unsure && e.isOfUnknownMember()) {
                            return cluster.members();
                        }
                        throw e;
                    }
                });
    }

    Cluster.Changed add(List<String> peerUrls, boolean learner)
            throws IOException, ClusterRefused, InterruptedException {
        return on(
                unsure -> {
                    try {
                        return cluster.add(peerUrls, learner);
                    } catch (ClusterRefused e) {
                        if (unsure) {
                            return addedBefore(peerUrls, e);
                        }
                        throw e;
                    }
                });
    }

    /**
 * A repeated add is rejected for duplicate URLs, as a second learner, or to protect the quorum.
 */
    private Cluster.Changed addedBefore(List<String> peerUrls, ClusterRefused refusal)
            throws IOException, ClusterRefused {
        var members = cluster.members();
        return members.stream()
                .filter(it -> it.waitsFor(peerUrls))
                .map(it -> new Cluster.Changed(it, members))
                .findFirst()
                .orElseThrow(() -> refusal);
    }
}

package turtlelab.common.membership.join;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import turtlelab.common.base.Clock;
import turtlelab.common.base.IoErrors;
import turtlelab.common.client.ClientConfig;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.MembershipChanger;
import turtlelab.common.client.RetryLoop;

/**
 * The promotion of a node that has joined as a learner, as soon as the leader considers it caught
 * up.
 */
public final class LearnerPromotion {

    private final GatewayCluster cluster;
    private final Clock clock;

    public LearnerPromotion(GatewayCluster cluster, Clock clock) {
        this.cluster = cluster;
        this.clock = clock;
    }

    /** Creates one for a node that has just joined, from its initial cluster. */
    public static LearnerPromotion of(JoinResult.Join joined, ClientConfig config, Clock clock) {
        var urls = Arrays.stream(joined.initialCluster().split(",", -1))
                .map(entry -> entry.substring(entry.indexOf('=') + 1))
                .flatMap(peer -> config.peerPort(peer).clientUrls().stream())
                .distinct()
                .toList();
        return new LearnerPromotion(new GatewayCluster(config.at(urls)), clock);
    }

    /** Waits until the member is a voter; returns the reason on timeout. */
    public Optional<String> await(long id, Duration timeout) throws InterruptedException {
        try {
            new MembershipChanger(cluster, RetryLoop.untilDenied(clock, timeout)).promote(id);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(IoErrors.describe(e));
        } catch (GatewayException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}

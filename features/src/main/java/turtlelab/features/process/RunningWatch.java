package turtlelab.features.process;

import java.time.Duration;
import java.util.List;
import turtlelab.api.WatchResponse;
import turtlelab.common.base.Clock;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.client.ClientCredentials;
import turtlelab.etcdctl.client.EndpointResolver;
import turtlelab.etcdctl.client.GrpcCallException;
import turtlelab.etcdctl.client.GrpcCluster;
import turtlelab.etcdctl.client.GrpcClusterFactory;
import turtlelab.etcdctl.client.GrpcTimeouts;
import turtlelab.etcdctl.v3.watch.ResumingWatch;

/** A prefix watch on a thread of its own, which resumes at another endpoint if its node fails. */
public final class RunningWatch {
    private static final Duration RESPONSE_TIMEOUT = TestTimeouts.ofSeconds(5);
    private static final Duration WATCH_TIMEOUT = Duration.ofDays(365);

    private final WatchTally tally = new WatchTally();
    private final long afterRevision;
    private final Thread thread;

    /** Starts to watch the changes after a revision. It tries the endpoints in order. */
    public RunningWatch(List<String> endpoints, ClientCredentials credentials, String prefix, long afterRevision) {
        this.afterRevision = afterRevision;
        var connections = new Connections(endpoints, credentials);
        var watch = ResumingWatch.ofPrefix(connections, Clock.SYSTEM, prefix, afterRevision, tally);
        this.thread = Thread.ofVirtual().name("watch").start(() -> follow(watch));
    }

    private void follow(ResumingWatch watch) {
        try {
            watch.run();
        } catch (GrpcCallException e) {
            tally.accept(WatchResponse.getDefaultInstance(), String.valueOf(e.getMessage()));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** The last revision before the watch. */
    public long afterRevision() {
        return afterRevision;
    }

    public WatchTally tally() {
        return tally;
    }

    public void stop() {
        thread.interrupt();
    }

    private record Connections(List<String> endpoints, ClientCredentials credentials) implements GrpcClusterFactory {
        @Override
        public GrpcCluster withTimeout() {
            return open(RESPONSE_TIMEOUT);
        }

        @Override
        public GrpcCluster withoutTimeout() {
            return open(WATCH_TIMEOUT);
        }

        private GrpcCluster open(Duration limit) {
            return new GrpcCluster(
                    EndpointResolver.fixed(endpoints), GrpcTimeouts.of(RESPONSE_TIMEOUT, limit), credentials);
        }
    }
}

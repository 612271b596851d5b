package turtlelab.node.member;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.concurrent.BackgroundTask;
import turtlelab.node.replica.Outcome;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.Command;

/**
 * A task that publishes this member's name and client URLs at every start, retrying until they are
 * applied. Runs on thread {@code publisher}.
 */
public final class MemberPublisher {
    private static final Logger LOG = LoggerFactory.getLogger(MemberPublisher.class);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

    private final Replica replica;
    private final Command.PublishMember publication;

    private MemberPublisher(Replica replica, Command.PublishMember publication) {
        this.replica = replica;
        this.publication = publication;
    }

    public static BackgroundTask start(Replica replica, String name, List<String> clientUrls) {
        var publication = new Command.PublishMember(replica.self(), name, clientUrls);
        var publisher = new MemberPublisher(replica, publication);
        return BackgroundTask.start("publisher", publisher::run);
    }

    private void run(BackgroundTask task) throws InterruptedException {
        while (!tryPublish() && task.pause(RETRY_INTERVAL)) {
            // Retry: there was no leader, or the proposal was lost.
        }
    }

    private boolean tryPublish() throws InterruptedException {
        if (!replica.status().hasLeader()
                || replica.state().members().find(replica.self()).isEmpty()) {
            return false;
        }
        try {
            if (replica.execute(publication).get() instanceof Outcome.Applied) {
                LOG.info(
                        "published {Name:{} ClientURLs:{}} to cluster {}",
                        publication.name(),
                        publication.clientUrls(),
                        replica.clusterId());
                return true;
            }
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException("the replica must not fail", e);
        }
    }
}

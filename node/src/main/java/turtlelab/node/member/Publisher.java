package turtlelab.node.member;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.work.Duty;
import turtlelab.node.replica.Outcome;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.Command;

/**
 * A task that publishes this member's name and client URLs at every start, retrying until they are applied. Runs on thread {@code publisher}.
 */
public final class Publisher {
    private static final Logger LOG = LoggerFactory.getLogger(Publisher.class);
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final Replica replica;
    private final Command.PublishMember publication;

    private Publisher(Replica replica, Command.PublishMember publication) {
        this.replica = replica;
        this.publication = publication;
    }

    public static Duty start(Replica replica, String name, List<String> clientUrls) {
        var publication = new Command.PublishMember(replica.self(), name, clientUrls);
        var publisher = new Publisher(replica, publication);
        return Duty.start("publisher", publisher::run);
    }

    private void run(Duty duty) throws InterruptedException {
        while (!known() && duty.rest(PAUSE)) {
            // Retry: there was no leader, or the proposal was lost.
        }
    }

    private boolean known() throws InterruptedException {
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

package turtlelab.labctl.incident.plot;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.base.Deadline;
import turtlelab.labctl.incident.shop.Ledger;
import turtlelab.labctl.incident.shop.Store;
import turtlelab.labctl.lab.Lab;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Relayed;
import turtlelab.labctl.lab.action.Up;
import turtlelab.labctl.lab.look.Look;
import turtlelab.labctl.render.Progress;

/**
 * A helper that scenarios use to create and prepare a lab of three turtles.
 */
public final class Stage {
    static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration PAUSE = Duration.ofMillis(200);

    private final LiveLab planned;
    private final Path books;
    private final Ledger ledger;
    private final Verbs verbs;
    private final RandomGenerator chance;

    /**
 * Creates a helper for one run.
 * @param books the directory of the shop's order log and cache
 */
    public Stage(LiveLab planned, Path books, Verbs verbs, RandomGenerator chance) {
        this.planned = planned;
        this.books = books;
        this.ledger = new Ledger(books);
        this.verbs = verbs;
        this.chance = chance;
    }

    /**
 * A condition that is polled until it holds.
 */
    public interface Condition {
        boolean holds() throws InterruptedException;
    }

    Path books() {
        return books;
    }

    /**
 * The lab with a scenario's changes, not yet created.
 */
    LiveLab plan(UnaryOperator<Lab> change) {
        return planned.meant(change.apply(planned.lab()));
    }

    /**
 * Creates the lab without progress output, which would reveal the cause.
 */
    LiveLab raise(LiveLab lab) throws InterruptedException {
        new Up(lab, Progress.silent(), LIMIT).run(Relayed.PEERS);
        return lab;
    }

    /**
 * Creates a healthy lab with some orders. The context's node is a random follower; the other is the leader.
 */
    Scene healthy(UnaryOperator<Lab> change) throws InterruptedException {
        var lab = raise(plan(change));
        var leader = Look.settled(lab, LIMIT).leader().orElseThrow(() -> failed("a leader")).node();
        order(lab, leader, 3);
        var followers = lab.lab().nodes().stream().filter(it -> !it.equals(leader)).toList();
        return new Scene(lab, books, followers.get(chance.nextInt(followers.size())), leader);
    }

    void order(LiveLab lab, NodeSpec node, int count) throws InterruptedException {
        for (int i = 0; i < count; i++) {
            await("an order", () -> ledger.order(node.name(), new Store(lab.client(node))));
        }
    }

    /** Repeats a command of labctl until it succeeds. */
    void run(String... words) throws InterruptedException {
        await("`labctl " + String.join(" ", words) + "`", () -> verbs.run(List.of(words)) == 0);
    }

    /**
 * Waits for the condition; on timeout, fails with its description.
 */
    public void await(String what, Condition condition) throws InterruptedException {
        var deadline = Deadline.in(LIMIT.dividedBy(2), planned.time());
        while (!condition.holds()) {
            if (deadline.isOver()) {
                throw failed(what);
            }
            planned.time().pause(PAUSE);
        }
    }

    private static LabFailure failed(String what) {
        return new LabFailure(
                LabFailure.Kind.UNAVAILABLE,
                "incident setup timed out waiting for %s: see `labctl doctor`, and retry"
                        .formatted(what));
    }
}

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

/** Where a plot is played: a lab of three turtles that is not raised yet, and what plots share. */
public final class Stage {
    static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration PAUSE = Duration.ofMillis(200);

    private final LiveLab planned;
    private final Path books;
    private final Ledger ledger;
    private final Verbs verbs;
    private final RandomGenerator chance;

    /**
     * A stage for one play.
     *
     * @param books the folder of the shop's ledger and cache
     */
    public Stage(LiveLab planned, Path books, Verbs verbs, RandomGenerator chance) {
        this.planned = planned;
        this.books = books;
        this.ledger = new Ledger(books);
        this.verbs = verbs;
        this.chance = chance;
    }

    /** Something that is asked until it holds. */
    public interface Condition {
        boolean holds() throws InterruptedException;
    }

    Path books() {
        return books;
    }

    /** The lab as a plot wants it, not raised. */
    LiveLab plan(UnaryOperator<Lab> change) {
        return planned.meant(change.apply(planned.lab()));
    }

    /** Raises it in silence: what is done to it is the secret. */
    LiveLab raise(LiveLab lab) throws InterruptedException {
        new Up(lab, Progress.silent(), LIMIT).run(Relayed.PEERS);
        return lab;
    }

    /** A healthy lab with some orders. Its node is a follower by chance; the other leads. */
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

    /** Waits for it, or fails in its name. */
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
                "staging has failed for want of %s: see `labctl doctor`, and repeat this"
                        .formatted(what));
    }
}

package turtlelab.labctl.teach.incident.scenario;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import turtlelab.common.base.Deadline;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.lab.Lab;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.RelayMode;
import turtlelab.labctl.lab.action.UpAction;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.render.ProgressReporter;
import turtlelab.labctl.teach.canary.OrderLog;
import turtlelab.labctl.teach.canary.ShopStore;

/** A helper that scenarios use to create and prepare a lab of three turtles. */
public final class ScenarioSetup {
    static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final LiveLab planned;
    private final Path shopDir;
    private final OrderLog orderLog;
    private final LabctlInvoker labctl;
    private final RandomGenerator random;

    /**
     * Creates a helper for one run.
     *
     * @param shopDir the directory of the shop's order log and cache
     */
    public ScenarioSetup(
            LiveLab planned, Path shopDir, LabctlInvoker labctl, RandomGenerator random) {
        this.planned = planned;
        this.shopDir = shopDir;
        this.orderLog = new OrderLog(shopDir);
        this.labctl = labctl;
        this.random = random;
    }

    /** A condition that is polled until it holds. */
    public interface Condition {
        boolean holds() throws InterruptedException;
    }

    Path shopDir() {
        return shopDir;
    }

    /** The lab with a scenario's changes, not yet created. */
    LiveLab plan(UnaryOperator<Lab> change) {
        return planned.withLab(change.apply(planned.lab()));
    }

    /** Creates the lab without progress output, which would reveal the cause. */
    LiveLab create(LiveLab lab) throws InterruptedException {
        if (!(lab.driver() instanceof MachineDriver)) {
            lab.folder().markShortLived();
        }
        try {
            new UpAction(lab, ProgressReporter.silent(), TIMEOUT).run(RelayMode.PEERS);
        } finally {
            if (!lab.folder().isRecorded()) {
                lab.folder().clear(); // or the mark would apply to the user's next lab
            }
        }
        return lab;
    }

    /**
     * Creates a healthy lab with some orders. The context's node is a random follower; the other is
     * the leader.
     */
    IncidentContext healthy(UnaryOperator<Lab> change) throws InterruptedException {
        var lab = create(plan(change));
        var leader =
                new ClusterProbe(lab)
                        .settle(TIMEOUT)
                        .leader()
                        .orElseThrow(() -> failed("a leader"))
                        .node();
        placeOrders(lab, leader, 3);
        var followers = lab.lab().nodes().stream().filter(it -> !it.equals(leader)).toList();
        return new IncidentContext(
                lab, shopDir, followers.get(random.nextInt(followers.size())), leader);
    }

    void placeOrders(LiveLab lab, NodeSpec node, int count) throws InterruptedException {
        for (int i = 0; i < count; i++) {
            await(
                    "an order",
                    () -> orderLog.placeOrder(node.name(), new ShopStore(lab.client(node))));
        }
    }

    /** Repeats a command of labctl until it succeeds. */
    void run(String... args) throws InterruptedException {
        await("`labctl " + String.join(" ", args) + "`", () -> labctl.run(List.of(args)) == 0);
    }

    /** Waits for the condition; on timeout, fails with its description. */
    public void await(String what, Condition condition) throws InterruptedException {
        var deadline = Deadline.in(TIMEOUT.dividedBy(2), planned.time());
        while (!condition.holds()) {
            if (deadline.isOver()) {
                throw failed(what);
            }
            planned.time().pause(POLL_INTERVAL);
        }
    }

    private static LabException failed(String what) {
        return LabException.unavailable(
                "incident setup timed out waiting for %s: see `labctl doctor`, and retry"
                        .formatted(what));
    }
}

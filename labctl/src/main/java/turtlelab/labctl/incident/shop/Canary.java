package turtlelab.labctl.incident.shop;

import java.nio.file.Path;
import java.time.Duration;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.join.base.Deadline;
import turtlelab.labctl.lab.Lab;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;

/**
 * The shop's client process, which places two orders a second. Like most clients it uses one node until that fails. It exits when its lifetime is over or the directory of its {@link Perch} is removed.
 */
public final class Canary {
    private static final Duration ROUND = Duration.ofMillis(500);
    private static final Duration GLANCE = Duration.ofMillis(100);

    private final Ledger ledger;
    private final Cache cache;
    private LiveLab lab;
    private String node;

    private Canary(LiveLab lab, Path books, String node) {
        this.lab = lab;
        this.ledger = new Ledger(books);
        this.cache = new Cache(books);
        this.node = node;
    }

    /**
 * Arguments: the lab directory, the shop directory, the first node, and the lifetime in seconds.
 */
    public static void main(String[] words) throws InterruptedException {
        var folder = new LabFolder(Path.of(words[0]));
        var lab = LiveLab.on(folder.raised().orElseThrow(), folder);
        var life = Deadline.in(Duration.ofSeconds(Long.parseLong(words[3])), lab.time());
        var canary = new Canary(lab, Path.of(words[1]), words[2]);
        var shop = Thread.ofPlatform().daemon().name("orders").start(canary::sing);
        var perch = new Perch(folder);
        var _ = life.await(GLANCE, () -> !perch.stands() || !shop.isAlive());
    }

    private void sing() {
        try {
            new Perch(lab.folder()).announce();
            while (true) {
                var round = Deadline.in(ROUND, lab.time());
                order();
                lab.time().pause(round.left());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void order() throws InterruptedException {
        var nodes = lab.lab().nodes();
        int at = Math.max(0, nodes.stream().map(NodeSpec::name).toList().indexOf(node));
        var store = new Store(lab.client(nodes.get(at)));
        if (ledger.order(nodes.get(at).name(), store)) {
            cache.keepUp(store);
        } else {
            node = nodes.get((at + 1) % nodes.size()).name();
            lab.folder().raised().filter(it -> !it.equals(lab.lab())).ifPresent(this::follow);
        }
    }

    private void follow(Lab changed) {
        lab = LiveLab.on(changed, lab.folder());
    }
}

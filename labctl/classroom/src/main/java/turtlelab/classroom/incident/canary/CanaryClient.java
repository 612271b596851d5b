package turtlelab.classroom.incident.canary;

import java.nio.file.Path;
import java.time.Duration;
import turtlelab.common.base.Deadline;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.lab.LiveLab;

/**
 * The shop's client process, which places two orders a second. Like most clients it uses one node
 * until that fails. It exits when its lifetime is over or the directory of its {@link
 * CanaryProcess} is removed.
 */
public final class CanaryClient {
    private static final Duration ORDER_INTERVAL = Duration.ofMillis(500);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final OrderLog orderLog;
    private final PriceCache cache;
    private LiveLab lab;
    private String node;

    private CanaryClient(LiveLab lab, Path shopDir, String node) {
        this.lab = lab;
        this.orderLog = new OrderLog(shopDir);
        this.cache = new PriceCache(shopDir);
        this.node = node;
    }

    /**
     * Arguments: the lab directory, the shop directory, the first node, and the lifetime in
     * seconds.
     */
    public static void run(String[] args) throws InterruptedException {
        var folder = new LabFolder(Path.of(args[0]));
        var lab = LiveLab.on(folder.recorded().orElseThrow(), folder);
        var lifetime = Deadline.in(Duration.ofSeconds(Long.parseLong(args[3])), lab.time());
        var canary = new CanaryClient(lab, Path.of(args[1]), args[2]);
        Thread.ofPlatform().daemon().name("changes").start(new ChangeRecorder(lab, Path.of(args[1]))::run);
        var shop = Thread.ofPlatform().daemon().name("orders").start(canary::runOrders);
        var process = new CanaryProcess(folder);
        var _ = lifetime.await(POLL_INTERVAL, () -> !process.directoryExists() || !shop.isAlive());
    }

    private void runOrders() {
        try {
            new CanaryProcess(lab.folder()).signalReady();
            while (true) {
                var round = Deadline.in(ORDER_INTERVAL, lab.time());
                order();
                lab.time().pause(round.left());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void order() throws InterruptedException {
        var nodes = lab.spec().nodes();
        int at = Math.max(0, nodes.stream().map(NodeSpec::name).toList().indexOf(node));
        var store = new ShopStore(lab.client(nodes.get(at)));
        if (orderLog.placeOrder(nodes.get(at).name(), store)) {
            cache.refresh(store);
        } else {
            node = nodes.get((at + 1) % nodes.size()).name();
            lab.folder().recorded().filter(it -> !it.equals(lab.spec())).ifPresent(this::follow);
        }
    }

    private void follow(LabSpec changed) {
        lab = LiveLab.on(changed, lab.folder());
    }
}

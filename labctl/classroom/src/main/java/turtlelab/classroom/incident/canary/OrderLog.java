package turtlelab.classroom.incident.canary;

import java.nio.file.Path;
import java.util.List;
import turtlelab.classroom.incident.ShopOrder;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.lab.AppendOnlyFile;

/** The file of acknowledged orders, one per line. Only one process writes it at a time. */
public final class OrderLog {
    private final AppendOnlyFile file;
    private int last = -1;

    /** Uses the log in this directory. */
    public OrderLog(Path folder) {
        file = new AppendOnlyFile(folder.resolve("orders.txt"));
    }

    public Path file() {
        return file.path();
    }

    /** All orders, oldest first. */
    public List<ShopOrder> orders() {
        return file.read(ShopOrder::parse);
    }

    /**
     * Places the next order. An unacknowledged order keeps its number for the retry.
     *
     * @return whether the node acknowledged it
     */
    public boolean placeOrder(String node, ShopStore store) {
        if (last < 0) {
            last = orders().stream().mapToInt(ShopOrder::number).max().orElse(0);
        }
        long started = FaultStore.now();
        if (!store.put(ShopOrder.key(last + 1), ShopOrder.value(last + 1))) {
            return false;
        }
        last++;
        long now = FaultStore.now();
        file.append(new ShopOrder(last, now, node, Math.max(0, now - started)).line());
        return true;
    }
}

package turtlelab.labctl.teach.canary;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.lab.SharedFile;

/** The file of acknowledged orders, one per line. Only one process writes it at a time. */
public final class OrderLog {
    private final Path file;
    private int last = -1;

    /** Uses the log in this directory. */
    public OrderLog(Path folder) {
        file = folder.resolve("orders.txt");
    }

    public Path file() {
        return file;
    }

    /** All orders, oldest first. */
    public List<ShopOrder> orders() {
        return SharedFile.read(file)
                .orElse("")
                .lines()
                .flatMap(it -> ShopOrder.parse(it).stream())
                .toList();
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
        append(new ShopOrder(last, now, node, Math.max(0, now - started)));
        return true;
    }

    private void append(ShopOrder order) {
        try {
            Files.writeString(file, order.line() + "\n", UTF_8, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

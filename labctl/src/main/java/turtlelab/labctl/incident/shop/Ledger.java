package turtlelab.labctl.incident.shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import turtlelab.labctl.fault.Book;

/**
 * The file of acknowledged orders, one per line. Only one process writes it at a time.
 */
public final class Ledger {
    private final Path file;
    private int last = -1;

    /**
 * Uses the log in this directory.
 */
    public Ledger(Path folder) {
        file = folder.resolve("orders.txt");
    }

    public Path file() {
        return file;
    }

    /**
 * All orders, oldest first.
 */
    public List<Order> orders() {
        return Slip.read(file).orElse("").lines().flatMap(it -> Order.parse(it).stream()).toList();
    }

    /**
 * Places the next order. An unacknowledged order keeps its number for the retry.
 * @return whether the node acknowledged it
 */
    public boolean order(String node, Store store) {
        if (last < 0) {
            last = orders().stream().mapToInt(Order::number).max().orElse(0);
        }
        long asked = Book.now();
        if (!store.put(Order.key(last + 1), Order.value(last + 1))) {
            return false;
        }
        last++;
        long now = Book.now();
        note(new Order(last, now, node, Math.max(0, now - asked)));
        return true;
    }

    private void note(Order order) {
        try {
            Files.writeString(
                    file,
                    order.line() + "\n",
                    UTF_8,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

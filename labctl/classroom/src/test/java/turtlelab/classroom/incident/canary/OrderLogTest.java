package turtlelab.classroom.incident.canary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.incident.ShopOrder;

class OrderLogTest {
    @TempDir
    Path folder;

    @Test
    void anOrderIsReadAsItWasWrittenAndAHalfWrittenOneIsSkipped() throws IOException {
        var order = new ShopOrder(17, 1_700_000_000_123L, "turtle2", 312);
        var orderLog = new OrderLog(folder);
        Files.writeString(orderLog.file(), order.line() + "\n" + order.line().substring(0, 40));
        assertThat(orderLog.orders()).containsExactly(order);
    }

    @Test
    void anOrderWithAnotherValueCountsAsMissing() {
        var order = new ShopOrder(17, 0, "turtle2", 0);
        assertThat(order.isIn(Map.of("orders/00017", order.value()))).isTrue();
        assertThat(order.isIn(Map.of("orders/00017", "something"))).isFalse();
    }
}

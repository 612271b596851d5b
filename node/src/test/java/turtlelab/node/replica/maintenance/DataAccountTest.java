package turtlelab.node.replica.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import turtlelab.node.base.HeapShares;
import turtlelab.node.base.HeapTotal;

class DataAccountTest {
    private static final long STEP = HeapShares.DATA_OVERDRAFT;

    @Test
    void theDataStopsOnlyAfterItHasGrownWhileClientsHoldTheTotal() {
        var total = new HeapTotal(10 * STEP);
        var clients = total.openAccount(Long.MAX_VALUE, 0);
        var data = new DataAccount(total);
        data.update(5 * STEP, 0);

        clients.add(9 * STEP);
        data.update(6 * STEP, 0);
        assertThat(data.isExhausted()).isFalse();
        data.update(7 * STEP, 0);
        assertThat(data.isExhausted()).isTrue();

        clients.release(9 * STEP);
        data.update(7 * STEP, 0);
        assertThat(data.isExhausted()).isFalse();
        data.close();
        assertThat(total.free()).isEqualTo(10 * STEP);
    }
}

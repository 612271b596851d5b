package turtlelab.node.base;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import turtlelab.node.listener.admission.ByteSemaphore;

class HeapAccountTest {
    private final HeapTotal total = new HeapTotal(100);
    private final HeapAccount first = total.openAccount(110, 10);
    private final HeapAccount second = total.openPriorityAccount(80, 10);

    @Test
    void anAccountAloneReachesItsLimit() {
        assertThat(second.tryAcquire(80)).isTrue();
        assertThat(second.tryAcquire(1)).isFalse();
    }

    @Test
    void anAccountGetsItsReserveAndWhatTheOthersLeave() {
        first.add(200);
        assertThat(second.tryAcquire(11)).isFalse();
        assertThat(second.tryAcquire(10)).isTrue();

        first.release(120);
        assertThat(second.available()).isEqualTo(30);
    }

    @Test
    void aWaiterThatOtherAccountsStarveDoesNotHoldUpTheQueue() {
        first.add(110);
        var semaphore = new ByteSemaphore(second, 2);

        assertThat(semaphore.acquire(50)).isCompletedWithValue(false);
        assertThat(semaphore.acquire(10)).isCompletedWithValue(true);
    }

    @Test
    void anOrdinaryAccountLeavesRoomForOneWithPriority() {
        assertThat(first.tryAcquire(90)).isTrue();
        assertThat(first.available()).isZero();
        assertThat(second.available()).isEqualTo(30);
    }
}

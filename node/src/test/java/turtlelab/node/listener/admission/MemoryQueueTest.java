package turtlelab.node.listener.admission;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.HeapAccount;
import turtlelab.node.base.HeapTotal;
import turtlelab.node.listener.admission.MemoryQueue.Turn;

class MemoryQueueTest {
    private final HeapAccount memory = new HeapTotal(1_000).openPriorityAccount(100, 0);
    private final MemoryQueue queue = new MemoryQueue(memory);

    @Test
    void waitersGetTheirTurnsInTheOrderOfArrival() {
        assertThat(queue.tryAcquire("holder", 40)).isTrue();
        assertThat(queue.tryAcquire("leaver", 40)).isTrue();
        var large = queue.awaitTurn("large", 50);
        var small = queue.awaitTurn("small", 10);
        assertThat(queue.tryAcquire("newcomer", 1)).isFalse();
        assertThat(large).isNotDone();

        queue.release("leaver", 40);
        assertThat(large).isCompletedWithValue(Turn.SHARED);
        assertThat(queue.tryAcquire("large", 50)).isTrue();
        assertThat(small).isNotDone();
        queue.leave("large");
        assertThat(small).isCompletedWithValue(Turn.SHARED);
    }

    @Test
    void aWaiterThatNeedsMoreThanItThoughtKeepsItsPlace() {
        assertThat(queue.tryAcquire("holder", 60)).isTrue();
        assertThat(queue.awaitTurn("first", 10)).isCompletedWithValue(Turn.SHARED);
        var second = queue.awaitTurn("second", 10);
        var again = queue.awaitTurn("first", 200);
        assertThat(again).isNotDone();

        queue.release("holder", 60);
        assertThat(again).isCompletedWithValue(Turn.ALONE);
        assertThat(second).isNotDone();
    }

    @Test
    void aWaiterThatLeavesUnblocksTheNext() {
        assertThat(queue.tryAcquire("holder", 60)).isTrue();
        var first = queue.awaitTurn("first", 50);
        var second = queue.awaitTurn("second", 10);
        queue.leave("first");
        assertThat(first).isCompletedWithValue(Turn.LEFT);
        assertThat(second).isCompletedWithValue(Turn.SHARED);
    }

    @Test
    void onlyAResponseThatIsAloneMayOverdraw() {
        assertThat(queue.tryAcquireOrOverdraw("first", 150)).isTrue();
        assertThat(queue.tryAcquireOrOverdraw("second", 1)).isFalse();
        queue.release("first", 150);
        assertThat(memory.used()).isZero();
    }

    @Test
    void holdersLearnOnceThatAnotherResponseWaits() {
        var told = new ArrayList<String>();
        for (var owner : new String[] {"finished", "stalled"}) {
            assertThat(queue.tryAcquire(owner, 50)).isTrue();
            queue.whenAwaited(owner, () -> told.add(owner));
        }
        queue.release("finished", 50);
        assertThat(told).isEmpty();
        assertThat(queue.awaitTurn("first", 60)).isNotDone();
        assertThat(queue.awaitTurn("second", 60)).isNotDone();
        assertThat(told).containsExactly("stalled");
    }
}

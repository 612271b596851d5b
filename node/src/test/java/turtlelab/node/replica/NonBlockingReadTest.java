package turtlelab.node.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import turtlelab.node.state.Command;
import turtlelab.node.state.ReplicatedState;
import turtlelab.node.storage.Storage;

class NonBlockingReadTest {
    private final CurrentState state = new CurrentState(ReplicatedState.open(Storage.inMemory()));
    private final List<Runnable> handedOff = new ArrayList<>();

    @Test
    void aReadRunsOnItsOwnThread() {
        assertThat(read()).isCompleted();
        assertThat(handedOff).isEmpty();
    }

    @Test
    void whileASnapshotIsLoadedAReadGoesToAnotherThreadAndSeesTheNewState() {
        var next = ReplicatedState.open(Storage.inMemory());
        next.apply(new Command.GrantLease(7, 60), 1);
        var reads = new ArrayList<CompletableFuture<Boolean>>();

        state.replace(() -> {
            reads.add(read());
            return next;
        });

        assertThat(reads.getFirst()).isNotDone();
        handedOff.forEach(Runnable::run);
        assertThat(reads.getFirst()).isCompletedWithValue(true);
    }

    private CompletableFuture<Boolean> read() {
        return NonBlockingRead.runOrHandOff(() -> state.leases().find(7) != null, handedOff::add);
    }
}

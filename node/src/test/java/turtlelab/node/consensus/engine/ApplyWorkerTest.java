package turtlelab.node.consensus.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.Bytes;
import turtlelab.node.consensus.EntryKind;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.StateMachine.AppliedState;
import turtlelab.node.consensus.engine.ApplyWorker.Task;

class ApplyWorkerTest {
    private final ListMachine machine = new ListMachine();
    private final ApplyWorker work = new ApplyWorker(machine, AppliedState.NOTHING);
    private final List<EngineEvent> done = new ArrayList<>();

    @Test
    void aConcurrentApplyIsRejected() {
        var run = new Task.Run(() -> work.run(List.of(entry(1)), done::add));
        assertThatThrownBy(() -> work.run(List.of(run), done::add))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("changed concurrently");
        assertThat(machine.commands()).isEmpty();
    }

    @Test
    void nothingIsAppliedAfterAFailedApply() {
        var failing = new Task.Run(() -> {
            throw new IllegalArgumentException("a broken disk");
        });
        assertThatThrownBy(() -> work.run(List.of(failing), done::add)).hasMessage("a broken disk");
        assertThatThrownBy(() -> work.run(List.of(entry(1)), done::add)).isInstanceOf(IllegalStateException.class);
        assertThat(machine.commands()).isEmpty();
    }

    private static Task entry(long index) {
        var entry = new RaftEntry(index, 1, EntryKind.COMMAND, Bytes.utf8("c" + index));
        return new Task.Apply(List.of(entry));
    }
}

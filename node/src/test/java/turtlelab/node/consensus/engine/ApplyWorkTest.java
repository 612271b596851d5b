package turtlelab.node.consensus.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.Bytes;
import turtlelab.node.consensus.Entry;
import turtlelab.node.consensus.EntryKind;
import turtlelab.node.consensus.StateMachine.AppliedState;
import turtlelab.node.consensus.engine.ApplyWork.Task;

class ApplyWorkTest {
    private final ListMachine machine = new ListMachine();
    private final ApplyWork work = new ApplyWork(machine, AppliedState.NOTHING);
    private final List<Event> done = new ArrayList<>();

    @Test
    void nobodyChangesTheStateWhileAnotherDoes() {
        var errand = new Task.Errand(() -> work.run(List.of(entry(1)), done::add));
        assertThatThrownBy(() -> work.run(List.of(errand), done::add))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("changed concurrently");
        assertThat(machine.commands()).isEmpty();
    }

    @Test
    void nobodyGoesOnWithAStateThatWasLeftHalfWay() {
        var failing =
                new Task.Errand(
                        () -> {
                            throw new IllegalArgumentException("a broken disk");
                        });
        assertThatThrownBy(() -> work.run(List.of(failing), done::add)).hasMessage("a broken disk");
        assertThatThrownBy(() -> work.run(List.of(entry(1)), done::add))
                .isInstanceOf(IllegalStateException.class);
        assertThat(machine.commands()).isEmpty();
    }

    private static Task entry(long index) {
        var entry = new Entry(index, 1, EntryKind.COMMAND, Bytes.utf8("c" + index));
        return new Task.Apply(List.of(entry));
    }
}

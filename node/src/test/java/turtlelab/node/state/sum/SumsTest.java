package turtlelab.node.state.sum;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.Command;
import turtlelab.node.state.State;
import turtlelab.node.state.kv.KeyRange;
import turtlelab.node.state.kv.Operation;
import turtlelab.node.state.v2.V2Command;
import turtlelab.node.storage.Storage;

/**
 * Tests of what does and does not affect the state hashes.
 */
class SumsTest {
    private static final long TERM = 1;
    private static final long ALL = Long.MAX_VALUE;

    private final List<Command> done = new ArrayList<>();

    private static State open() {
        return State.open(Storage.inMemory());
    }

    private static Command put(String key, String value, long lease) {
        var put = new Operation.Put(Bytes.utf8(key), Bytes.utf8(value), lease, false, false, false);
        return new Command.Write(put);
    }

    private static Command delete(String key) {
        return new Command.Write(new Operation.Delete(KeyRange.single(Bytes.utf8(key)), false));
    }

    private static State having(List<Command> commands) {
        var state = open();
        long index = 0;
        for (var command : commands) {
            state.apply(command, TERM);
            state.publish(++index);
        }
        return state;
    }

    private static Sums sums(State state, long from, long enough) {
        var question = new Sums.Question(99, List.of(new Stretch(from, enough)));
        return Sums.of(state.cut(99), question, state.kv()).orElseThrow();
    }

    private Sums all(Command... more) {
        var commands = new ArrayList<>(done);
        commands.addAll(List.of(more));
        return sums(having(commands), 0, ALL);
    }

    @Test
    void equalCommandsGiveEqualSums() {
        done.addAll(List.of(new Command.GrantLease(5, 60), put("a", "1", 5), put("b", "2", 0)));
        assertThat(all()).isEqualTo(all());
    }

    @Test
    void keysValuesVersionsRevisionsAndLeasesAllCount() {
        done.add(new Command.GrantLease(5, 60));
        var sound = all(put("a", "1", 0));
        assertThat(all(put("b", "1", 0)).versions()).isNotEqualTo(sound.versions());
        assertThat(all(put("a", "2", 0)).versions()).isNotEqualTo(sound.versions());
        assertThat(all(put("a", "1", 5)).versions()).isNotEqualTo(sound.versions());
        assertThat(all(put("a", "1", 0), put("a", "1", 0))).isNotEqualTo(sound);
        assertThat(all(put("a", "1", 0), new Command.GrantLease(6, 60)).cut())
                .isNotEqualTo(sound.cut());
    }

    @Test
    void v2KeysCount() {
        var one = new Command.V2(new V2Command.Set("/a", V2Command.Content.file("1")));
        var two = new Command.V2(new V2Command.Set("/a", V2Command.Content.file("2")));
        assertThat(all(one).cut()).isEqualTo(all(one).cut()).isNotEqualTo(all(two).cut());
    }

    @Test
    void howFarACompactionHasComeMakesNoDifference() {
        for (int i = 0; i < 3_000; i++) {
            done.add(i % 7 == 0 ? delete("k" + i % 11) : put("k" + i % 11, "v" + i, 0));
        }
        var hasty = having(done);
        var slow = having(done);
        hasty.apply(new Command.Compact(2_000), TERM);
        slow.apply(new Command.Compact(2_000), TERM);
        slow.publish(5_000);
        do {
            hasty.publish(5_000);
        } while (hasty.isCompacting());
        assertThat(sums(slow, 0, ALL)).isEqualTo(sums(hasty, 0, ALL));
    }

    @Test
    void stretchesFollowEachOtherToTheEnd() {
        for (int i = 0; i < 100; i++) {
            done.add(put("k" + i, "v", 0));
        }
        var state = having(done);
        var parts = new ArrayList<Stretch.Sum>();
        long next = 0;
        do {
            var part = sums(state, next, 10L * Stretch.VERSION_BYTES).versions().getFirst();
            parts.add(part);
            next = part.next();
        } while (next != 0);
        assertThat(parts).hasSizeBetween(10, 12).doesNotHaveDuplicates();
    }

    @Test
    void whatIsNotYetReadableHasNoSum() {
        var state = open();
        state.apply(put("a", "1", 0), TERM);
        var question = new Sums.Question(1, List.of(new Stretch(0, ALL)));
        assertThat(Sums.of(state.cut(1), question, state.kv())).isEmpty();
    }

    @Test
    void theEntryAtWhichMembersCutChangesNothing() {
        done.add(put("a", "1", 0));
        assertThat(all(Cut.HERE)).isEqualTo(all());
    }
}

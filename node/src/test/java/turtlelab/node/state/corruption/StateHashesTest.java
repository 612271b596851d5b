package turtlelab.node.state.corruption;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.Command;
import turtlelab.node.state.ReplicatedState;
import turtlelab.node.state.mvcc.KeyRange;
import turtlelab.node.state.mvcc.Operation;
import turtlelab.node.state.v2.V2Command;
import turtlelab.node.storage.Storage;

/** Tests of what does and does not affect the state hashes. */
class StateHashesTest {
    private static final long TERM = 1;
    private static final long ALL = Long.MAX_VALUE;

    private final List<Command> done = new ArrayList<>();

    private static ReplicatedState open() {
        return ReplicatedState.open(Storage.inMemory());
    }

    private static Command put(String key, String value, long lease) {
        var put = new Operation.Put(Bytes.utf8(key), Bytes.utf8(value), lease, false, false, false);
        return new Command.Write(put);
    }

    private static Command delete(String key) {
        return new Command.Write(new Operation.Delete(KeyRange.single(Bytes.utf8(key)), false));
    }

    private static ReplicatedState having(List<Command> commands) {
        var state = open();
        long index = 0;
        for (var command : commands) {
            state.apply(command, TERM);
            state.publish(++index);
        }
        return state;
    }

    private static StateHashes hashes(ReplicatedState state, long from, long maxBytes) {
        var request = new StateHashes.Request(99, List.of(new RevisionSpan(from, maxBytes)));
        return StateHashes.of(state.checkpoint(99), request, state.kv()).orElseThrow();
    }

    private StateHashes all(Command... more) {
        var commands = new ArrayList<>(done);
        commands.addAll(List.of(more));
        return hashes(having(commands), 0, ALL);
    }

    @Test
    void equalCommandsGiveEqualHashes() {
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
        assertThat(all(put("a", "1", 0), new Command.GrantLease(6, 60)).checkpoint())
                .isNotEqualTo(sound.checkpoint());
    }

    @Test
    void v2KeysCount() {
        var one = new Command.V2(new V2Command.Set("/a", V2Command.Content.file("1")));
        var two = new Command.V2(new V2Command.Set("/a", V2Command.Content.file("2")));
        assertThat(all(one).checkpoint()).isEqualTo(all(one).checkpoint()).isNotEqualTo(all(two).checkpoint());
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
        assertThat(hashes(slow, 0, ALL)).isEqualTo(hashes(hasty, 0, ALL));
    }

    @Test
    void consecutiveSpansCoverTheHistory() {
        for (int i = 0; i < 100; i++) {
            done.add(put("k" + i, "v", 0));
        }
        var state = having(done);
        var parts = new ArrayList<RevisionSpan.Hash>();
        long next = 0;
        do {
            var part = hashes(state, next, 10L * RevisionSpan.VERSION_BYTES)
                    .versions()
                    .getFirst();
            parts.add(part);
            next = part.next();
        } while (next != 0);
        assertThat(parts).hasSizeBetween(10, 12).doesNotHaveDuplicates();
    }

    @Test
    void anUnpublishedCheckpointHasNoHash() {
        var state = open();
        state.apply(put("a", "1", 0), TERM);
        var request = new StateHashes.Request(1, List.of(new RevisionSpan(0, ALL)));
        assertThat(StateHashes.of(state.checkpoint(1), request, state.kv())).isEmpty();
    }

    @Test
    void theCheckpointMarkerChangesNothing() {
        done.add(put("a", "1", 0));
        assertThat(all(HashCheckpoint.MARKER)).isEqualTo(all());
    }
}

package turtlelab.node.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.Command;
import turtlelab.node.state.mvcc.KeyRange;
import turtlelab.node.state.mvcc.KvView;
import turtlelab.node.state.mvcc.KvView.Event;
import turtlelab.node.state.mvcc.Operation;
import turtlelab.node.state.mvcc.index.PackedRevision;

/** Tests that tight memory limits change how events travel, and never which events a watch gets. */
class WatchBudgetTest {
    private static final long QUEUED_BYTES = 3_000;
    private static final int KEYS = 20;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void everyWatchGetsTheSameEventsAsWithoutLimits(long seed) {
        var unlimited = run(seed, new WatchLimits(1 << 20, 1 << 30, 1 << 30));

        assertThat(unlimited).anyMatch(it -> it.size() > 100);
        assertThat(run(seed, new WatchLimits(1 << 20, QUEUED_BYTES, 700))).isEqualTo(unlimited);
    }

    @Test
    void overlappingRangesBeyondWhatCanBeListedGetTheirOwnEvents() {
        var fixture = new WatchFixture();
        var client = fixture.client();
        for (int i = 0; i < 600; i++) {
            var range = new KeyRange(Bytes.utf8("k" + (1000 + i)), Bytes.utf8("l"));
            client.sends(new WatchStreamRequest.Create(range, 1, i + 1, WatchStreamRequest.Options.ALL));
        }
        fixture.run();
        for (int i = 0; i < 600; i++) {
            fixture.put("k" + (1000 + i), "");
        }
        fixture.run();

        assertThat(client.events(1)).hasSize(600);
        assertThat(client.events(600)).containsExactly("PUT k1599=@601");
    }

    @Test
    void aResponseThatIsCompactedBeforeItIsSentCancelsOnlyItsWatch() {
        var fixture = new WatchFixture();
        var client = fixture.client();
        client.sends(WatchFixture.watch("lost", 0));
        client.sends(WatchFixture.watch("other", 0));
        client.accepts(1);
        for (var key : List.of("lost", "other", "lost")) {
            fixture.put(key, "");
            fixture.run();
        }
        fixture.compact(4);
        client.received.clear();

        client.stream.reportCompacted(0);
        client.accepts(10);
        fixture.put("lost", "");
        fixture.run();

        assertThat(client.received).hasSize(2).startsWith(new WatchStreamResponse.Compacted(0, 4));
        assertThat(client.events(1)).containsExactly("PUT other=@3");
    }

    @Test
    void aCompactionThatOvertakesTheDispatcherCancelsNoSyncedWatch() {
        var fixture = new WatchFixture();
        var client = fixture.client();
        client.sends(WatchFixture.watch("k", 0));
        fixture.run();
        fixture.put("k", "1");
        fixture.put("k", "2");
        fixture.state.apply(new Command.Compact(3), 1);
        fixture.put("other", "");
        fixture.put("other", "");

        client.sends(WatchFixture.watch("k", 2));
        fixture.run();

        assertThat(client.events(0)).containsExactly("PUT k=1@2", "PUT k=2@3");
        assertThat(client.events(1)).isEmpty();
    }

    private static List<List<Event>> run(long seed, WatchLimits limits) {
        var random = new Random(seed);
        var fixture = new WatchFixture(limits);
        var clients = new ArrayList<WatchFixture.Client>();
        for (int step = 0; step < 600; step++) {
            if (step % 20 == 0) {
                var options = new WatchStreamRequest.Options(
                        random.nextInt(4) > 0, random.nextInt(4) > 0, random.nextBoolean(), false, false);
                clients.add(fixture.client());
                clients.getLast()
                        .sends(new WatchStreamRequest.Create(range(random), random.nextInt(step + 9), 0, options));
            }
            if (random.nextInt(10) == 0) {
                fixture.write(new Operation.Delete(range(random), false));
            } else {
                fixture.put("k" + random.nextInt(KEYS), "v".repeat(random.nextInt(500)));
            }
            clients.get(random.nextInt(clients.size())).accepts(random.nextInt(3));
            if (random.nextBoolean()) {
                fixture.run();
            }
            assertThat(fixture.events.waitingBytes().used())
                    .isLessThanOrEqualTo(limits.queuedBytes() + WatchStreamResponse.QUEUED_BYTES);
        }
        clients.forEach(it -> it.accepts(Integer.MAX_VALUE));
        fixture.run();
        assertThat(fixture.events.waitingBytes().used()).isZero();
        return clients.stream().map(it -> eventsOf(it, fixture.state.kv())).toList();
    }

    /** Reads each batch from the history, and checks that it begins a new revision. */
    private static List<Event> eventsOf(WatchFixture.Client client, KvView kv) {
        var all = new ArrayList<Event>();
        for (var response : client.received) {
            if (response instanceof WatchStreamResponse.Events(var _, var batch, var _)) {
                var events = new ArrayList<Event>();
                try (var pin = kv.pin()) {
                    for (long from = batch.span().first(); from <= batch.span().last(); ) {
                        events.addAll(batch.span().read(pin, from, kv::withPrevious));
                        from = PackedRevision.after(events.getLast().position());
                    }
                }
                assertThat(events).hasSize(batch.count());
                assertThat(batch.events()).isIn(events, List.of());
                assertThat(events.getFirst().kv().modRevision())
                        .isGreaterThan(all.isEmpty() ? 0 : all.getLast().kv().modRevision());
                all.addAll(events);
            }
        }
        return all;
    }

    private static KeyRange range(Random random) {
        return new KeyRange(Bytes.utf8("k" + random.nextInt(KEYS)), Bytes.utf8(random.nextInt(4) == 0 ? "" : "l"));
    }
}

package turtlelab.node.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.mvcc.KeyRange;
import turtlelab.node.state.mvcc.Operation;

/** The watch guarantees, without threads and sockets. A store's first put is revision 2. */
class WatchDispatcherTest {
    private final WatchFixture fixture = new WatchFixture();

    @Test
    void aWatchReceivesNewEvents() {
        fixture.put("a", "old");
        var client = fixture.client();
        client.sends(WatchFixture.watch("a", 0));
        fixture.put("a", "1");
        fixture.put("b", "2");
        fixture.put("a", "3");
        fixture.run();
        assertThat(client.received.getFirst()).isEqualTo(new WatchStreamResponse.Created(0, 2));
        assertThat(client.events(0)).containsExactly("PUT a=1@3", "PUT a=3@5");
    }

    @Test
    void aWatchFromThePastReceivesHistoryOnceAndThenNewEvents() {
        for (int i = 2; i < 10_000; i++) {
            fixture.put("a", "" + i);
        }
        var client = fixture.client();
        client.sends(WatchFixture.watch("a", 5));
        fixture.run();
        fixture.put("a", "new");
        fixture.run();
        var expected = new ArrayList<String>();
        IntStream.range(5, 10_000).forEach(i -> expected.add("PUT a=" + i + "@" + i));
        expected.add("PUT a=new@10000");
        assertThat(client.events(0)).isEqualTo(expected);
    }

    @Test
    void aWatchFromTheFutureIsSilentUntilThen() {
        var client = fixture.client();
        client.sends(WatchFixture.watch("a", 4));
        for (int i = 0; i < 4; i++) {
            fixture.put("a", "" + i);
            fixture.run();
        }
        assertThat(client.events(0)).containsExactly("PUT a=2@4", "PUT a=3@5");
    }

    @Test
    void aRevisionIsSentAsAWhole() {
        var client = fixture.client();
        client.sends(new WatchStreamRequest.Create(
                new KeyRange(Bytes.utf8("a"), Bytes.utf8("z")), 0, 0, WatchStreamRequest.Options.ALL));
        var puts = new ArrayList<Operation>();
        for (int i = 0; i < 500; i++) {
            puts.add(put("k" + i));
        }
        fixture.write(new Operation.Txn(List.of(), puts, List.of()));
        fixture.run();
        assertThat(client.received).hasSize(2);
        assertThat(client.received.get(1).events()).isEqualTo(500);
    }

    @Test
    void filtersAndPreviousValuesAreAsAskedFor() {
        fixture.put("a", "1");
        var client = fixture.client();
        var range = KeyRange.single(Bytes.utf8("a"));
        client.sends(create(range, new WatchStreamRequest.Options(false, true, true, false, false)));
        client.sends(create(range, new WatchStreamRequest.Options(true, false, false, false, false)));
        fixture.put("a", "2");
        fixture.write(new Operation.Delete(range, false));
        fixture.run();
        assertThat(client.events(0)).containsExactly("DELETE a=@4");
        assertThat(client.events(1)).containsExactly("PUT a=2@3");
        var deletion = (WatchStreamResponse.Events) client.received.getLast();
        var first =
                client.received.stream().filter(answer -> answer.events() > 0).toList();
        assertThat(first).hasSize(2);
        assertThat(previous(first, 0)).isEqualTo("2");
        assertThat(deletion.batch().revision()).isEqualTo(4);
    }

    @Test
    void onlyTheNewestIdsOfCompactedWatchesStayTaken() {
        fixture.put("a", "1");
        fixture.compact(2);
        var client = fixture.client();
        for (int i = 0; i <= CompactedIds.MAX_IDS; i++) {
            client.sends(WatchFixture.watch("a", 1));
            fixture.run();
        }
        client.received.clear();
        client.sends(new WatchStreamRequest.Cancel(0));
        client.sends(new WatchStreamRequest.Cancel(1));
        client.sends(new WatchStreamRequest.Cancel(1));
        assertThat(client.received).containsExactly(new WatchStreamResponse.Canceled(1, 2));
    }

    @Test
    void aCompactedStartIsReportedAndTheStreamStaysOpen() {
        for (int i = 0; i < 5; i++) {
            fixture.put("a", "" + i);
        }
        fixture.compact(5);
        var client = fixture.client();
        client.sends(WatchFixture.watch("a", 4));
        client.sends(WatchFixture.watch("a", 5));
        fixture.run();
        assertThat(client.received)
                .contains(new WatchStreamResponse.Created(0, 6), new WatchStreamResponse.Compacted(0, 5));
        assertThat(client.events(1)).containsExactly("PUT a=3@5", "PUT a=4@6");
        assertThat(fixture.dispatcher.stats().watches()).isEqualTo(1);
    }

    @Test
    void aStalledClientUsesBoundedMemoryAndMissesNothing() {
        var client = fixture.client();
        client.sends(WatchFixture.watch("a", 0));
        client.accepts(0);
        for (int i = 0; i < 20_000; i++) {
            fixture.put("a", "x".repeat(100));
            fixture.run();
        }
        assertThat(fixture.dispatcher.stats().waitingEvents()).isBetween(1L, 5_000L);
        assertThat(fixture.dispatcher.stats().slow()).isEqualTo(1);
        client.accepts(Integer.MAX_VALUE);
        fixture.run();
        assertThat(client.events(0)).hasSize(20_000).doesNotHaveDuplicates();
        assertThat(client.events(0).getLast()).endsWith("@20001");
        assertThat(fixture.dispatcher.stats()).isEqualTo(new WatchStats(1, 1, 0, 0));
    }

    @Test
    void aWatchWithAFullQueueReceivesTheNewestRevisionLater() {
        fixture.put("a", "x".repeat(1 << 20));
        fixture.run();
        var client = fixture.client();
        for (int watch = 0; watch < 3; watch++) {
            client.sends(WatchFixture.watch("a", 2));
        }
        client.accepts(1);
        fixture.run();
        assertThat(fixture.dispatcher.stats().slow()).isEqualTo(1);
        client.accepts(Integer.MAX_VALUE);
        fixture.run();
        for (int watch = 0; watch < 3; watch++) {
            assertThat(client.events(watch)).as("watch %d", watch).hasSize(1);
        }
    }

    @Test
    void aCompactionThatOvertakesASlowClientIsReportedAfterQueuedEvents() {
        var client = fixture.client();
        client.sends(WatchFixture.watch("a", 0));
        client.accepts(0);
        for (int i = 0; i < 6_000; i++) {
            fixture.put("a", "x".repeat(500));
            fixture.run();
        }
        fixture.compact(5_900);
        client.accepts(Integer.MAX_VALUE);
        fixture.run();
        var told = client.events(0);
        assertThat(told).isNotEmpty().hasSizeLessThan(5_000);
        assertThat(told.getFirst()).endsWith("@2");
        assertThat(told.getLast()).endsWith("@" + (told.size() + 1));
        assertThat(client.received.getLast()).isEqualTo(new WatchStreamResponse.Compacted(0, 5_900));
        assertThat(fixture.dispatcher.stats().watches()).isZero();
    }

    @Test
    void idsAreGivenOrTakenAndUniqueOnTheirStream() {
        var client = fixture.client();
        client.sends(WatchFixture.watch("a", 0));
        client.sends(withId(1));
        client.sends(WatchFixture.watch("a", 0));
        client.sends(withId(-7));
        client.sends(withId(1));
        assertThat(client.received)
                .containsExactly(
                        new WatchStreamResponse.Created(0, 1),
                        new WatchStreamResponse.Created(1, 1),
                        new WatchStreamResponse.Created(2, 1),
                        new WatchStreamResponse.Created(-7, 1),
                        new WatchStreamResponse.Refused(WatchStreamResponse.Reason.DUPLICATE_ID, 1));
    }

    @Test
    void anEmptyRangeIsRefused() {
        var client = fixture.client();
        client.sends(create(new KeyRange(Bytes.utf8("b"), Bytes.utf8("a")), WatchStreamRequest.Options.ALL));
        assertThat(client.received)
                .containsExactly(new WatchStreamResponse.Refused(WatchStreamResponse.Reason.EMPTY_RANGE, 1));
    }

    @Test
    void moreWatchesThanThereIsMemoryForAreRefusedAndTheOthersGoOn() {
        var client = fixture.client();
        var name = "k".repeat(1000);
        for (int i = 0; i < WatchFixture.MAX_BYTES / 1000; i++) {
            client.sends(WatchFixture.watch(name, 0));
        }
        var refused = new WatchStreamResponse.Refused(WatchStreamResponse.Reason.TOO_MANY, 1);
        assertThat(client.received).contains(refused).startsWith(new WatchStreamResponse.Created(0, 1));
        client.sends(new WatchStreamRequest.Cancel(0));
        client.sends(WatchFixture.watch(name, 0));
        assertThat(client.received.getLast()).isInstanceOf(WatchStreamResponse.Created.class);
        client.disconnects();
        var other = fixture.client();
        other.sends(WatchFixture.watch(name, 0));
        assertThat(other.received).containsExactly(new WatchStreamResponse.Created(0, 1));
    }

    @Test
    void aCanceledWatchIsSilentAndAnUnknownOneIsNotAnswered() {
        var client = fixture.client();
        client.sends(WatchFixture.watch("a", 0));
        client.sends(new WatchStreamRequest.Cancel(0));
        client.sends(new WatchStreamRequest.Cancel(17));
        fixture.put("a", "1");
        fixture.run();
        assertThat(client.received)
                .containsExactly(new WatchStreamResponse.Created(0, 1), new WatchStreamResponse.Canceled(0, 1));
        assertThat(fixture.dispatcher.stats()).isEqualTo(new WatchStats(0, 1, 0, 0));
    }

    @Test
    void aDisconnectCancelsTheClientsWatches() {
        var client = fixture.client();
        client.sends(WatchFixture.watch("a", 0));
        client.accepts(0);
        for (int i = 0; i < 5_000; i++) {
            fixture.put("a", "1");
            fixture.run();
        }
        client.sends(WatchFixture.watch("b", 0));
        client.disconnects();
        fixture.run();
        assertThat(fixture.dispatcher.stats()).isEqualTo(new WatchStats(0, 0, 0, 0));
    }

    @Test
    void progressIsSentOnlyWhenAllWatchesOfTheStreamAreSynced() {
        fixture.put("a", "1");
        var client = fixture.client();
        client.sends(WatchFixture.watch("a", 1));
        client.sends(new WatchStreamRequest.Progress());
        fixture.dispatcher.sendRequestedProgress();
        assertThat(client.received).doesNotContain(new WatchStreamResponse.Progress(-1, 2));
        fixture.put("a", "2");
        fixture.run();
        assertThat(client.received.getLast()).isEqualTo(new WatchStreamResponse.Progress(-1, 3));
        assertThat(client.received.get(client.received.size() - 2).events()).isPositive();
    }

    @Test
    void idleWatchesReceivePeriodicProgressNotifications() {
        var client = fixture.client();
        client.sends(create(
                KeyRange.single(Bytes.utf8("a")), new WatchStreamRequest.Options(true, true, false, false, true)));
        client.sends(WatchFixture.watch("a", 0));
        fixture.put("b", "1");
        fixture.time.advance(WatchFixture.INTERVAL.minusMillis(1));
        fixture.run();
        assertThat(client.received).hasSize(2);
        fixture.time.advance(WatchFixture.INTERVAL.dividedBy(9));
        fixture.run();
        assertThat(client.received.getLast()).isEqualTo(new WatchStreamResponse.Progress(0, 2));
        fixture.put("a", "1");
        fixture.run();
        fixture.time.advance(WatchFixture.INTERVAL.multipliedBy(2));
        fixture.run();
        assertThat(client.received.getLast().events()).isPositive();
        fixture.time.advance(WatchFixture.INTERVAL.multipliedBy(2));
        fixture.run();
        assertThat(client.received.getLast()).isEqualTo(new WatchStreamResponse.Progress(0, 3));
    }

    @Test
    void requestsOfAStalledClientAreFlowControlled() {
        var client = fixture.client();
        client.accepts(0);
        for (int i = 0; i < 4_096; i++) {
            client.sends(WatchFixture.watch("a", 0));
        }
        var asked = client.asked;
        client.sends(WatchFixture.watch("a", 0));
        assertThat(client.asked).isEqualTo(asked);
        client.accepts(Integer.MAX_VALUE);
        assertThat(client.asked).isEqualTo(4_097);
    }

    private static WatchStreamRequest.Options all() {
        return WatchStreamRequest.Options.ALL;
    }

    private static WatchStreamRequest.Create withId(long id) {
        return new WatchStreamRequest.Create(KeyRange.single(Bytes.utf8("a")), 0, id, all());
    }

    private static WatchStreamRequest.Create create(KeyRange range, WatchStreamRequest.Options options) {
        return new WatchStreamRequest.Create(range, 0, 0, options);
    }

    private static Operation.Put put(String key) {
        return new Operation.Put(Bytes.utf8(key), Bytes.EMPTY, 0, false, false, false);
    }

    private static String previous(List<WatchStreamResponse> responses, long id) {
        for (var answer : responses) {
            if (answer instanceof WatchStreamResponse.Events(var of, var batch, var _) && of == id) {
                var previous = batch.events().getFirst().previous();
                return previous == null ? "none" : previous.value().utf8();
            }
        }
        return "not told";
    }
}

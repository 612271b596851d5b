package turtlelab.node.stress.search;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import turtlelab.api.Event;
import turtlelab.api.RangeRequest;
import turtlelab.api.RangeResponse;
import turtlelab.api.WatchCreateRequest;
import turtlelab.api.WatchRequest;
import turtlelab.node.stress.PacedWatcher;

/**
 * Two watches on one stream, as etcd's client has them, which are read only between the steps of a search. The watch of
 * one quiet key must never end. The watch of all keys must get every event, or be canceled with a compact revision.
 */
final class CheckedWatches {
    private static final long QUIET_ID = 1;
    private static final long ALL_ID = 2;

    private final V3Client client;
    private final PacedWatcher stream;
    private final Set<Long> quietRevisions = new HashSet<>();

    /** The number of keys after each revision, as it follows from the events. */
    private final TreeMap<Long, Long> keyCounts = new TreeMap<>();

    private long completeRevision;
    private boolean isCompacted;

    CheckedWatches(V3Client client, ByteString quietKey, boolean allowsFragments) throws Exception {
        this.client = client;
        var start = countKeys();
        completeRevision = start.getHeader().getRevision();
        keyCounts.put(completeRevision, start.getCount());
        var quiet = WatchCreateRequest.newBuilder()
                .setWatchId(QUIET_ID)
                .setKey(quietKey)
                .addFilters(WatchCreateRequest.FilterType.NODELETE);
        var all = WatchCreateRequest.newBuilder()
                .setWatchId(ALL_ID)
                .setKey(V3Client.ALL_KEYS)
                .setRangeEnd(V3Client.ALL_KEYS)
                .setStartRevision(completeRevision + 1)
                .setPrevKv(true)
                .setFragment(allowsFragments);
        var requests = Stream.of(quiet, all)
                .map(it -> WatchRequest.newBuilder().setCreateRequest(it).build())
                .toList();
        stream = PacedWatcher.Connections.openGrpc(client.node().streamChannel(), requests);
        assertThat(List.of(stream.next(), stream.next())).allMatch(it -> it.getCreated() && !it.getCanceled());
    }

    void awaitQuietEvent(long revision) throws Exception {
        while (!quietRevisions.contains(revision)) {
            readResponse();
        }
    }

    void awaitAllEvents() throws Exception {
        var now = countKeys();
        long revision = now.getHeader().getRevision();
        while (!isCompacted && completeRevision < revision) {
            readResponse();
        }
        if (!isCompacted) {
            assertThat(keyCounts.get(revision))
                    .as("the keys at revision %d by their events", revision)
                    .isEqualTo(now.getCount());
        }
    }

    private void readResponse() throws Exception {
        var response = stream.next();
        if (response.getWatchId() == QUIET_ID) {
            assertThat(response.getCanceled())
                    .as("the bystander's watch is canceled")
                    .isFalse();
            response.getEventsList().forEach(it -> quietRevisions.add(it.getKv().getModRevision()));
        } else if (response.getCanceled()) {
            assertThat(response.getCompactRevision()).isGreaterThan(completeRevision + 1);
            isCompacted = true;
        } else {
            response.getEventsList().forEach(this::count);
            completeRevision = response.getFragment() ? completeRevision : keyCounts.lastKey();
        }
    }

    private void count(Event event) {
        long revision = event.getKv().getModRevision();
        var last = keyCounts.lastEntry();
        assertThat(revision).isBetween(Math.max(last.getKey(), completeRevision + 1), last.getKey() + 1);
        int created = event.getKv().getVersion() == 1 ? 1 : 0;
        keyCounts.put(revision, last.getValue() + (event.getType() == Event.EventType.DELETE ? -1 : created));
    }

    private RangeResponse countKeys() {
        return client.kv()
                .range(RangeRequest.newBuilder()
                        .setKey(V3Client.ALL_KEYS)
                        .setRangeEnd(V3Client.ALL_KEYS)
                        .setCountOnly(true)
                        .build());
    }
}

package turtlelab.labctl.fault.traffic;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import turtlelab.api.Event;
import turtlelab.api.WatchRequest;
import turtlelab.api.WatchResponse;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/** A decoder of the watches on one stream. The server confirms them in the order in which they were requested. */
final class WatchStreamDecoder {
    private final CallDecoder.Listener listener;
    private final Deque<Requested> requested = new ArrayDeque<>();
    private final Map<Long, KeyRange> open = new LinkedHashMap<>();

    private record Requested(KeyRange keys, long start) {
        TrafficEvent describe() {
            return TrafficEvent.of(
                    Kind.WATCH_CREATED,
                    "watch %s from %s".formatted(keys.describe(), start > 0 ? "revision " + start : "now"),
                    keys);
        }
    }

    WatchStreamDecoder(CallDecoder.Listener listener) {
        this.listener = listener;
    }

    void decodeRequest(WatchRequest request) {
        if (request.hasCreateRequest()) {
            var create = request.getCreateRequest();
            requested.add(new Requested(KeyRange.of(create.getKey(), create.getRangeEnd()), create.getStartRevision()));
        } else if (request.hasCancelRequest()) {
            var keys = open.remove(request.getCancelRequest().getWatchId());
            if (keys != null) {
                listener.onEvent(describe(keys, Kind.WATCH_CLOSED, "cancelled by the client"));
            }
        }
    }

    void decodeResponse(WatchResponse response) {
        if (response.getCreated() && !requested.isEmpty()) {
            confirm(requested.remove(), response);
        }
        var keys = open.get(response.getWatchId());
        if (keys == null) {
            return;
        }
        var events = response.getEventsList();
        if (!events.isEmpty()) {
            var revisions = new TrafficEvent.Revisions(
                    events.getFirst().getKv().getModRevision(),
                    events.getLast().getKv().getModRevision());
            var text = CallDescriber.list(events, WatchStreamDecoder::describeEvent) + " at " + revisions.describe();
            listener.onEvent(
                    describe(keys, Kind.WATCH_EVENTS, text).withRevisions(revisions.first(), revisions.last()));
        }
        if (response.getCompactRevision() > 0) {
            open.remove(response.getWatchId());
            listener.onEvent(describe(
                    keys,
                    Kind.WATCH_COMPACTED,
                    "cancelled, since the history before revision %d is compacted"
                            .formatted(response.getCompactRevision())));
        } else if (response.getCanceled()) {
            open.remove(response.getWatchId());
            listener.onEvent(
                    describe(keys, Kind.WATCH_BROKEN, "cancelled by the server " + response.getCancelReason()));
        }
    }

    private void confirm(Requested watch, WatchResponse response) {
        if (response.getCanceled() && response.getCompactRevision() == 0) {
            listener.onEvent(watch.describe().withError(Kind.FAILED, "refused: " + response.getCancelReason()));
            return;
        }
        long now = response.getHeader().getRevision();
        open.put(response.getWatchId(), watch.keys());
        listener.onEvent(watch.describe()
                .withResult(Kind.WATCH_CREATED, "created at revision " + now)
                .withRevisions(watch.start() > 0 ? watch.start() : now + 1, Long.MAX_VALUE));
    }

    void end(CallDecoder.Ending ending) {
        requested.forEach(it -> listener.onEvent(it.describe().withError(Kind.FAILED, ending.error())));
        var kind = ending.isByClient() ? Kind.WATCH_CLOSED : Kind.WATCH_BROKEN;
        open.values().forEach(it -> listener.onEvent(describe(it, kind, ending.error())));
    }

    Collection<KeyRange> ranges() {
        return open.values();
    }

    int size() {
        return requested.size() + open.size();
    }

    private static TrafficEvent describe(KeyRange keys, Kind kind, String text) {
        var watch = TrafficEvent.of(kind, "watch " + keys.describe(), keys);
        return kind == Kind.WATCH_BROKEN ? watch.withError(kind, text.strip()) : watch.withResult(kind, text);
    }

    private static String describeEvent(Event event) {
        return event.getType() + " " + KeyRange.of(event.getKv().getKey()).describe();
    }
}

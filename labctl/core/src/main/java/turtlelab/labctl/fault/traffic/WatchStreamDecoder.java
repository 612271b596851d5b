package turtlelab.labctl.fault.traffic;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import turtlelab.api.Event;
import turtlelab.api.WatchCreateRequest;
import turtlelab.api.WatchRequest;
import turtlelab.api.WatchResponse;
import turtlelab.labctl.fault.traffic.TrafficEvent.Flag;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/** A decoder of the watches on one stream. The server confirms them in the order in which they were requested. */
final class WatchStreamDecoder {
    private final CallDecoder.Listener listener;
    private final Deque<Watch> requested = new ArrayDeque<>();
    private final Map<Long, Watch> open = new LinkedHashMap<>();

    /** A watch with the revision that its request starts at, and that of its latest event; each 0 for none. */
    private record Watch(KeyRange keys, Set<Flag> filters, long start, long delivered) {
        TrafficEvent describeRequest() {
            var text = "watch %s from %s".formatted(keys.describe(), start > 0 ? "revision " + start : "now");
            return TrafficEvent.of(Kind.WATCH_CREATED, text, keys).withFlags(filters);
        }

        TrafficEvent describe(Kind kind, String text) {
            var watch = TrafficEvent.of(kind, "watch " + keys.describe(), keys).withFlags(filters);
            return kind == Kind.WATCH_BROKEN ? watch.withError(kind, text.strip()) : watch.withResult(kind, text);
        }
    }

    WatchStreamDecoder(CallDecoder.Listener listener) {
        this.listener = listener;
    }

    void decodeRequest(WatchRequest request) {
        if (request.hasCreateRequest()) {
            var create = request.getCreateRequest();
            var filters = create.getFiltersList().stream()
                    .map(it -> it == WatchCreateRequest.FilterType.NOPUT ? Flag.NO_PUTS : Flag.NO_DELETES)
                    .collect(Collectors.toSet());
            var keys = KeyRange.of(create.getKey(), create.getRangeEnd());
            requested.add(new Watch(keys, filters, create.getStartRevision(), 0));
        } else if (request.hasCancelRequest()) {
            var watch = open.remove(request.getCancelRequest().getWatchId());
            if (watch != null) {
                listener.onEvent(watch.describe(Kind.WATCH_CLOSED, "cancelled by the client"));
            }
        }
    }

    void decodeResponse(WatchResponse response) {
        if (response.getCreated() && !requested.isEmpty()) {
            confirm(requested.remove(), response);
        }
        var watch = open.get(response.getWatchId());
        if (watch == null) {
            return;
        }
        var events = response.getEventsList();
        if (!events.isEmpty()) {
            var revisions = new TrafficEvent.Revisions(
                    events.getFirst().getKv().getModRevision(),
                    events.getLast().getKv().getModRevision());
            var text = CallDescriber.list(events, WatchStreamDecoder::describeEvent) + " at " + revisions.describe();
            listener.onEvent(
                    watch.describe(Kind.WATCH_EVENTS, text).withRevisions(revisions.first(), revisions.last()));
            open.put(response.getWatchId(), new Watch(watch.keys(), watch.filters(), watch.start(), revisions.last()));
        }
        if (response.getCompactRevision() > 0) {
            open.remove(response.getWatchId());
            listener.onEvent(watch.describe(
                    Kind.WATCH_COMPACTED,
                    "cancelled, since the history before revision %d is compacted"
                            .formatted(response.getCompactRevision())));
        } else if (response.getCanceled()) {
            open.remove(response.getWatchId());
            listener.onEvent(
                    watch.describe(Kind.WATCH_BROKEN, "cancelled by the server " + response.getCancelReason()));
        }
    }

    private void confirm(Watch watch, WatchResponse response) {
        if (response.getCanceled() && response.getCompactRevision() == 0) {
            listener.onEvent(watch.describeRequest().withError(Kind.FAILED, "refused: " + response.getCancelReason()));
            return;
        }
        long now = response.getHeader().getRevision();
        open.put(response.getWatchId(), watch);
        listener.onEvent(watch.describeRequest()
                .withResult(Kind.WATCH_CREATED, "created at revision " + now)
                .withRevisions(watch.start() > 0 ? watch.start() : now + 1, Long.MAX_VALUE));
    }

    void end(CallDecoder.Ending ending) {
        requested.forEach(it -> listener.onEvent(it.describeRequest().withError(Kind.FAILED, ending.error())));
        var kind = ending.isByClient() ? Kind.WATCH_CLOSED : Kind.WATCH_BROKEN;
        open.values().forEach(it -> listener.onEvent(it.describe(kind, ending.error())));
    }

    List<ClientState.Watch> listAt(String node) {
        return open.values().stream()
                .map(it -> new ClientState.Watch(node, it.keys(), false, it.delivered()))
                .toList();
    }

    int size() {
        return requested.size() + open.size();
    }

    private static String describeEvent(Event event) {
        return event.getType() + " " + KeyRange.of(event.getKv().getKey()).describe();
    }
}

package turtlelab.node.grpc.watch;

import java.util.ArrayList;
import java.util.List;
import turtlelab.api.Event.EventType;
import turtlelab.api.WatchResponse;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.ResponseHeaders;
import turtlelab.node.grpc.ResponseMapper;
import turtlelab.node.state.mvcc.KvView.Event;
import turtlelab.node.watch.EventBatch;
import turtlelab.node.watch.WatchStreamResponse;

/** An encoder of watch responses as etcd's messages. */
final class WatchWriter {

    private final ResponseHeaders headers;
    private final int fragmentBytes;

    /**
     * Creates a writer.
     *
     * @param fragmentBytes the size above which a response is fragmented, if the watch allows it
     */
    WatchWriter(ResponseHeaders headers, int fragmentBytes) {
        this.headers = headers;
        this.fragmentBytes = fragmentBytes;
    }

    /** One reply, or several where a large one is split. */
    List<WatchReply> write(WatchStreamResponse response) {
        return switch (response) {
            case WatchStreamResponse.Events(var id, var batch, var fragment) -> events(id, batch, fragment);
            case WatchStreamResponse.Created(var id, var revision) ->
                one(at(revision).setWatchId(id).setCreated(true));
            case WatchStreamResponse.Refused(var reason, var revision) -> refused(text(reason), revision);
            case WatchStreamResponse.Forbidden(var why, var revision) -> refused(text(EtcdError.of(why)), revision);
            case WatchStreamResponse.Progress(var id, var revision) ->
                one(at(revision).setWatchId(id));
            case WatchStreamResponse.Canceled(var id, var revision) ->
                one(at(revision).setWatchId(id).setCanceled(true));
            case WatchStreamResponse.Compacted(var id, var revision) ->
                one(at(0).setWatchId(id).setCanceled(true).setCompactRevision(revision));
        };
    }

    private List<WatchReply> events(long id, EventBatch batch, boolean fragment) {
        var whole = batch.wire(this::encode);
        if (fragment && whole.length > fragmentBytes && batch.events().size() > 1) {
            return fragments(id, batch);
        }
        return List.of(new WatchReply(whole, id));
    }

    private byte[] encode(EventBatch batch) {
        var message = at(batch.revision());
        batch.events().forEach(event -> message.addEvents(event(event)));
        return message.build().toByteArray();
    }

    /** Splits between events, never within one; all parts but the last say that more comes. */
    private List<WatchReply> fragments(long id, EventBatch batch) {
        var replies = new ArrayList<WatchReply>();
        var part = at(batch.revision());
        var size = part.build().getSerializedSize();
        for (var event : batch.events()) {
            var message = event(event);
            if (part.getEventsCount() > 0 && size + message.getSerializedSize() > fragmentBytes) {
                replies.add(new WatchReply(part.setFragment(true).build().toByteArray(), id));
                part = at(batch.revision());
                size = part.build().getSerializedSize();
            }
            part.addEvents(message);
            size += message.getSerializedSize();
        }
        replies.add(new WatchReply(part.build().toByteArray(), id));
        return replies;
    }

    static turtlelab.api.Event event(Event event) {
        var message = turtlelab.api.Event.newBuilder();
        if (event.isDeletion()) {
            message.setType(EventType.DELETE);
        }
        message.setKv(ResponseMapper.keyValue(event.kv()));
        if (event.previous() != null) {
            message.setPrevKv(ResponseMapper.keyValue(event.previous()));
        }
        return message.build();
    }

    WatchResponse.Builder at(long revision) {
        return WatchResponse.newBuilder().setHeader(headers.at(revision));
    }

    private static List<WatchReply> one(WatchResponse.Builder message) {
        return List.of(WatchReply.of(message.build()));
    }

    private static String text(WatchStreamResponse.Reason reason) {
        return switch (reason) {
            case DUPLICATE_ID -> "mvcc: duplicate watch ID provided on the WatchStream";
            case EMPTY_RANGE -> "mvcc: watcher range is empty";
            case TOO_MANY -> "etcdserver: too many watches for the memory of this member";
        };
    }

    private static String text(EtcdError error) {
        var code = switch (error.code()) {
            case PERMISSION_DENIED -> "PermissionDenied";
            case UNAUTHENTICATED -> "Unauthenticated";
            default -> "InvalidArgument";
        };
        return "rpc error: code = " + code + " desc = " + error.text();
    }

    private List<WatchReply> refused(String why, long revision) {
        return one(
                at(revision).setWatchId(-1).setCreated(true).setCanceled(true).setCancelReason(why));
    }
}

package turtlelab.node.consensus.wire;

import turtlelab.node.base.Bytes;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.RaftMessage;

/** An encoder for message bodies. */
final class MessageEncoder {
    private MessageEncoder() {}

    /** About how many bytes the body takes: exact enough that the array rarely grows. */
    static int bodySize(RaftMessage message) {
        if (message instanceof RaftMessage.AppendEntries append) {
            return append.entries().stream().mapToInt(RaftEntry::size).sum() + 64;
        }
        if (message instanceof RaftMessage.ForwardedCommands forwarded) {
            var lengths = forwarded.commands().stream().mapToInt(Bytes::length).sum();
            return lengths + 4 * forwarded.commands().size() + 16;
        }
        return message instanceof RaftMessage.SnapshotChunk chunk ? chunk.data().length() + 32 : 64;
    }

    static void body(WireWriter out, RaftMessage message) {
        switch (message) {
            case RaftMessage.PreVoteRequest request -> position(out, request.last());
            case RaftMessage.PreVoteResponse response -> out.flag(response.granted());
            case RaftMessage.VoteRequest request -> {
                position(out, request.last());
                out.flag(request.transfer());
            }
            case RaftMessage.VoteResponse response -> out.flag(response.granted());
            case RaftMessage.AppendEntries append -> append(out, append);
            case RaftMessage.AppendAccepted accepted -> out.longValue(accepted.match());
            case RaftMessage.AppendRefused refused -> {
                out.longValue(refused.previous());
                position(out, refused.hint());
            }
            case RaftMessage.Heartbeat beat -> out.longValue(beat.commit()).longValue(beat.round());
            case RaftMessage.HeartbeatResponse response -> out.longValue(response.round());
            case RaftMessage.ForwardedCommands forwarded -> {
                out.longValue(forwarded.id()).intValue(forwarded.commands().size());
                forwarded.commands().forEach(out::bytes);
            }
            case RaftMessage.ForwardedChange forwarded -> {
                out.longValue(forwarded.id());
                ChangeCodec.write(out, forwarded.change());
                out.bytes(forwarded.context());
            }
            case RaftMessage.ForwardRefused refused ->
                out.longValue(refused.id()).oneOf(refused.refusal());
            case RaftMessage.ReadIndexRequest request -> out.longValue(request.id());
            case RaftMessage.ReadIndexResponse response ->
                out.longValue(response.id()).longValue(response.index());
            case RaftMessage.TimeoutNow _, RaftMessage.Removed _ -> {}
            case RaftMessage.SnapshotOffer offer -> {
                out.longValue(offer.transfer());
                position(out, offer.metadata().position());
                membership(out, offer.metadata().membership());
            }
            case RaftMessage.SnapshotChunk chunk -> chunk(out, chunk);
            case RaftMessage.SnapshotResponse response ->
                out.longValue(response.transfer()).oneOf(response.stage()).longValue(response.offset());
        }
    }

    private static void append(WireWriter out, RaftMessage.AppendEntries append) {
        position(out, append.previous());
        out.longValue(append.commit()).intValue(append.entries().size());
        for (var entry : append.entries()) {
            out.longValue(entry.term()).oneOf(entry.kind()).bytes(entry.data());
        }
    }

    private static void chunk(WireWriter out, RaftMessage.SnapshotChunk chunk) {
        out.longValue(chunk.transfer())
                .longValue(chunk.offset())
                .intValue(chunk.crc())
                .flag(chunk.last())
                .bytes(chunk.data());
    }

    private static void position(WireWriter out, LogPosition position) {
        out.longValue(position.index()).longValue(position.term());
    }

    private static void membership(WireWriter out, Membership membership) {
        out.intValue(membership.members().size());
        for (var peer : membership.peers()) {
            out.member(peer.id()).flag(peer.learner()).texts(peer.peerUrls());
        }
        out.intValue(membership.removed().size());
        membership.removed().stream().sorted().forEach(out::member);
    }
}

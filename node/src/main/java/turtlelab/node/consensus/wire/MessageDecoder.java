package turtlelab.node.consensus.wire;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.TreeMap;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.EntryKind;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.Peer;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.consensus.RaftSnapshotMeta;

/** A decoder for the message bodies that {@link MessageEncoder} encodes. */
final class MessageDecoder {
    private static final int MIN_ENTRY_BYTES = Long.BYTES + Byte.BYTES + Integer.BYTES;
    private static final int MIN_PEER_BYTES = Long.BYTES + Byte.BYTES + Integer.BYTES;
    private static final EntryKind[] ENTRY_KINDS = EntryKind.values();

    private MessageDecoder() {}

    /** The header of every message. */
    record Header(MemberId from, MemberId to, long term) {}

    static RaftMessage body(MessageType type, Header header, WireReader in) throws MalformedMessageException {
        var from = header.from();
        var to = header.to();
        var term = header.term();
        return switch (type) {
            case PRE_VOTE_REQUEST -> new RaftMessage.PreVoteRequest(from, to, term, position(in));
            case PRE_VOTE_ANSWER -> new RaftMessage.PreVoteResponse(from, to, term, in.flag());
            case VOTE_REQUEST -> new RaftMessage.VoteRequest(from, to, term, position(in), in.flag());
            case VOTE_ANSWER -> new RaftMessage.VoteResponse(from, to, term, in.flag());
            case APPEND -> append(header, in);
            case APPEND_ACCEPTED -> new RaftMessage.AppendAccepted(from, to, term, in.count());
            case APPEND_REFUSED -> new RaftMessage.AppendRefused(from, to, term, in.count(), position(in));
            case HEARTBEAT -> new RaftMessage.Heartbeat(from, to, term, in.count(), in.count());
            case HEARTBEAT_ANSWER -> new RaftMessage.HeartbeatResponse(from, to, term, in.count());
            case FORWARDED_COMMANDS -> new RaftMessage.ForwardedCommands(from, to, term, in.longValue(), commands(in));
            case FORWARDED_CHANGE ->
                new RaftMessage.ForwardedChange(from, to, term, in.longValue(), ChangeCodec.read(in), in.bytes());
            case FORWARD_REFUSED ->
                new RaftMessage.ForwardRefused(from, to, term, in.longValue(), in.oneOf(RaftRefusal.values()));
            case READ_REQUEST -> new RaftMessage.ReadIndexRequest(from, to, term, in.longValue());
            case READ_ANSWER -> new RaftMessage.ReadIndexResponse(from, to, term, in.longValue(), in.count());
            case TIMEOUT_NOW -> new RaftMessage.TimeoutNow(from, to, term);
            case SNAPSHOT_OFFER -> new RaftMessage.SnapshotOffer(from, to, term, in.longValue(), snapshotMetadata(in));
            case SNAPSHOT_CHUNK -> chunk(header, in);
            case SNAPSHOT_ANSWER -> snapshotResponse(header, in);
            case REMOVED -> new RaftMessage.Removed(from, to, term);
        };
    }

    private static RaftMessage append(Header header, WireReader in) throws MalformedMessageException {
        var previous = position(in);
        var commit = in.count();
        var size = in.listSize(MIN_ENTRY_BYTES);
        var entries = new ArrayList<RaftEntry>(size);
        for (int i = 1; i <= size; i++) {
            var term = in.count();
            var kind = in.oneOf(ENTRY_KINDS);
            entries.add(new RaftEntry(previous.index() + i, term, kind, in.bytes()));
        }
        if (previous.index() > Long.MAX_VALUE - size) {
            throw new MalformedMessageException("index out of range");
        }
        return new RaftMessage.AppendEntries(header.from(), header.to(), header.term(), previous, entries, commit);
    }

    private static RaftMessage chunk(Header header, WireReader in) throws MalformedMessageException {
        var transfer = in.longValue();
        var offset = in.count();
        var crc = in.intValue();
        var last = in.flag();
        return new RaftMessage.SnapshotChunk(
                header.from(), header.to(), header.term(), transfer, offset, in.bytes(), crc, last);
    }

    private static RaftMessage snapshotResponse(Header header, WireReader in) throws MalformedMessageException {
        var transfer = in.longValue();
        var stage = in.oneOf(RaftMessage.SnapshotResponse.Stage.values());
        return new RaftMessage.SnapshotResponse(header.from(), header.to(), header.term(), transfer, stage, in.count());
    }

    private static List<Bytes> commands(WireReader in) throws MalformedMessageException {
        var size = in.listSize(Integer.BYTES);
        var commands = new ArrayList<Bytes>(size);
        for (int i = 0; i < size; i++) {
            commands.add(in.bytes());
        }
        return commands;
    }

    private static LogPosition position(WireReader in) throws MalformedMessageException {
        return new LogPosition(in.count(), in.count());
    }

    private static RaftSnapshotMeta snapshotMetadata(WireReader in) throws MalformedMessageException {
        return new RaftSnapshotMeta(position(in), membership(in));
    }

    private static Membership membership(WireReader in) throws MalformedMessageException {
        var members = new TreeMap<MemberId, Peer>();
        var size = in.listSize(MIN_PEER_BYTES);
        for (int i = 0; i < size; i++) {
            var id = in.member();
            var learner = in.flag();
            members.put(id, new Peer(id, in.texts(), learner));
        }
        var removed = new HashSet<MemberId>();
        var removedCount = in.listSize(Long.BYTES);
        for (int i = 0; i < removedCount; i++) {
            removed.add(in.member());
        }
        return new Membership(members, removed);
    }
}

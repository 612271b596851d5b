package turtlelab.node.consensus.engine;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.EntryKind;
import turtlelab.node.consensus.HardState;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.Peer;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.wal.LogStore;
import turtlelab.node.consensus.wire.ChangeCodec;

/** The bootstrap entries of a cluster, identical on every initial member, as etcd writes them. */
public final class RaftBootstrap {
    private static final long FIRST_TERM = 1;

    private RaftBootstrap() {}

    /**
     * One added voter per entry, by ascending ID, all in term 1.
     *
     * @param context the upper layer's data for each member
     */
    public static List<RaftEntry> entries(Collection<Peer> peers, Function<Peer, Bytes> context) {
        var entries = new ArrayList<RaftEntry>();
        for (var peer : peers.stream().sorted(Comparator.comparing(Peer::id)).toList()) {
            var add = new MembershipChange.AddVoter(peer.id(), peer.peerUrls());
            var data = ChangeCodec.encode(add, context.apply(peer));
            entries.add(new RaftEntry(entries.size() + 1, FIRST_TERM, EntryKind.MEMBERSHIP, data));
        }
        return entries;
    }

    /** Entries without context. */
    public static List<RaftEntry> entries(Collection<Peer> peers) {
        return entries(peers, _ -> Bytes.EMPTY);
    }

    /** All of them are committed from the start. */
    public static HardState hardState(List<RaftEntry> entries) {
        return new HardState(FIRST_TERM, MemberId.NONE, entries.size());
    }

    /**
     * Whether an initial member's log lacks all or some bootstrap entries, as after a power loss
     * during the write. No vote is cast in the first term, so rewriting them loses nothing.
     */
    public static boolean isDue(LogStore.Recovered found) {
        return found.hardState().commit() == 0 && found.hardState().term() <= FIRST_TERM;
    }

    /** Writes the first entries into an empty log, before the node starts on it. */
    public static void write(LogStore store, List<RaftEntry> entries) throws IOException {
        store.append(hardState(entries), entries);
        store.sync();
    }
}

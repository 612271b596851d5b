package turtlelab.node.consensus.engine;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import turtlelab.node.consensus.Consensus.ReadCallback;
import turtlelab.node.consensus.Consensus.TransferCallback;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.consensus.raft.Ready;

/**
 * The callbacks of pending requests. A proposal's callback is called only on refusal, so a
 * forwarded one stays here until newer ones evict it.
 */
final class PendingRequests {
    private static final int MAX_FORWARDED = 4096;

    private final Map<Long, List<Consumer<RaftRefusal>>> proposals = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, List<Consumer<RaftRefusal>>> eldest) {
            return size() > MAX_FORWARDED;
        }
    };
    private final Map<Long, ReadCallback> reads = new HashMap<>();
    private final Map<Long, TransferCallback> transfers = new HashMap<>();

    void proposal(long id, List<Consumer<RaftRefusal>> refused) {
        proposals.put(id, refused);
    }

    void read(long id, ReadCallback callback) {
        reads.put(id, callback);
    }

    void transfer(long id, TransferCallback callback) {
        transfers.put(id, callback);
    }

    /** Forgets a proposal that was appended here, since it can no longer be refused. */
    void accepted(long id) {
        proposals.remove(id);
    }

    void complete(Ready.Results results) {
        for (var read : results.reads()) {
            var callback = reads.remove(read.id());
            if (callback != null) {
                callback.confirmed(read.index());
            }
        }
        results.refused().forEach(refused -> refuse(refused.id(), refused.refusal()));
        for (var id : results.transferred()) {
            var callback = transfers.remove(id);
            if (callback != null) {
                callback.transferred();
            }
        }
    }

    /** Fails all pending reads and transfers, at shutdown. */
    void refuseAll(RaftRefusal refusal) {
        var ids = new ArrayList<Long>(reads.keySet());
        ids.addAll(transfers.keySet());
        ids.forEach(id -> refuse(id, refusal));
        proposals.clear();
    }

    private void refuse(long id, RaftRefusal refusal) {
        var proposers = proposals.remove(id);
        if (proposers != null) {
            proposers.forEach(proposer -> proposer.accept(refusal));
        }
        var reader = reads.remove(id);
        if (reader != null) {
            reader.refused(refusal);
        }
        var transfer = transfers.remove(id);
        if (transfer != null) {
            transfer.refused(refusal);
        }
    }
}

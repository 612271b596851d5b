package turtlelab.node.consensus.engine;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import turtlelab.node.consensus.Consensus.ReadAnswer;
import turtlelab.node.consensus.Consensus.TransferAnswer;
import turtlelab.node.consensus.Refusal;
import turtlelab.node.consensus.raft.Ready;

/**
 * The callbacks of pending requests. A proposal's callback is called only on refusal, so a forwarded one stays here until newer ones evict it.
 */
final class Requests {
    private static final int FORWARDED = 4096;

    private final Map<Long, List<Consumer<Refusal>>> proposals =
            new LinkedHashMap<>() {
                private static final long serialVersionUID = 1;

                @Override
                protected boolean removeEldestEntry(
                        Map.Entry<Long, List<Consumer<Refusal>>> eldest) {
                    return size() > FORWARDED;
                }
            };
    private final Map<Long, ReadAnswer> reads = new HashMap<>();
    private final Map<Long, TransferAnswer> transfers = new HashMap<>();

    void proposal(long id, List<Consumer<Refusal>> refused) {
        proposals.put(id, refused);
    }

    void read(long id, ReadAnswer answer) {
        reads.put(id, answer);
    }

    void transfer(long id, TransferAnswer answer) {
        transfers.put(id, answer);
    }

    /**
 * Forgets a proposal that was appended here, since it can no longer be refused.
 */
    void accepted(long id) {
        proposals.remove(id);
    }

    void answer(Ready.Answers answers) {
        for (var read : answers.reads()) {
            var asker = reads.remove(read.id());
            if (asker != null) {
                asker.confirmed(read.index());
            }
        }
        answers.refused().forEach(refused -> refuse(refused.id(), refused.refusal()));
        for (var id : answers.transferred()) {
            var asker = transfers.remove(id);
            if (asker != null) {
                asker.transferred();
            }
        }
    }

    /**
 * Fails all pending reads and transfers, at shutdown.
 */
    void refuseAll(Refusal refusal) {
        var ids = new ArrayList<Long>(reads.keySet());
        ids.addAll(transfers.keySet());
        ids.forEach(id -> refuse(id, refusal));
        proposals.clear();
    }

    private void refuse(long id, Refusal refusal) {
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

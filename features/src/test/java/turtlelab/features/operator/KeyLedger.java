package turtlelab.features.operator;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The acknowledged keys that must survive, and the only reasons for which one is released from that. */
final class KeyLedger {
    /** The key that every node and the snapshot have. */
    static final String FIRST = "key/0";

    /** For each key, whether all members were healthy when it was written. */
    private final Map<String, Boolean> keys = new TreeMap<>();

    private final Set<Integer> damagedNodes = new HashSet<>();
    private long fewestVoters = Long.MAX_VALUE;
    private int next;

    /** Writes one more key, if a node takes it. */
    void write(OperatedLab lab, ClusterTruth truth) throws InterruptedException {
        var key = "key/" + next++;
        var node = truth.answers().keySet().stream().findFirst();
        if (node.isPresent() && lab.change(node.get(), "put " + key + " value")) {
            keys.put(key, truth.isFlawless());
        }
        if (truth.countVoters() > 0) {
            fewestVoters = Math.min(fewestVoters, truth.countVoters());
        }
    }

    /**
     * Notes that the operator has replaced a node's data. Raft promises a key only while a majority has it.
     *
     * @param keepsFirst whether the new data has the first key
     */
    void noteDamage(int node, boolean keepsFirst) {
        damagedNodes.add(node);
        keys.values().removeIf(wasEverywhere -> !wasEverywhere);
        if (2L * damagedNodes.size() >= fewestVoters) {
            keys.keySet().removeIf(it -> !(keepsFirst && it.equals(FIRST)));
        }
    }

    /** A warning excuses a loss only where nodes can differ, and never that of a key that all of them had. */
    void noteAdvice(String advice) {
        if (advice.contains("all keys are lost") && !damagedNodes.isEmpty()) {
            keys.clear();
        } else if (advice.contains("lacks are lost") && !damagedNodes.isEmpty()) {
            keys.keySet().retainAll(Set.of(FIRST));
        } else if (advice.contains("lacks are lost") && advice.contains("--force-new-cluster")) {
            keys.values().removeIf(wasEverywhere -> !wasEverywhere);
        }
    }

    Set<String> required() {
        return keys.keySet();
    }
}

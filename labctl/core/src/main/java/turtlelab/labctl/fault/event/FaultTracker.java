package turtlelab.labctl.fault.event;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.FaultKind;

/** A tracker that turns reads of the fault file into events, and knows when a fault could stop a node. Thread-safe. */
final class FaultTracker {
    private final Map<Integer, Fault> listed = new TreeMap<>();
    private final Set<Integer> acting = new HashSet<>();

    /** For each node, the last read at which a fault could end its process. */
    private final Map<String, Long> fatalAt = new HashMap<>();

    private final Map<String, Long> healingAt = new HashMap<>();
    private final Map<String, Long> suspendedAt = new HashMap<>();
    private int lastId;
    private boolean hasRead;

    /**
     * Takes one read, and returns what has changed since the last.
     *
     * @param ended the faults that ended last, among which is one that came and went between two reads
     * @param nanos the time of the read by the lab's clock
     * @param millis the wall-clock time, by which faults expire
     */
    synchronized List<FaultEvent> update(
            FaultStore.Contents file, Supplier<List<Fault>> ended, long nanos, long millis) {
        var events = new ArrayList<FaultEvent>();
        endFaults(file, millis, events);
        var added = new TreeMap<Integer, Fault>();
        if (hasRead && file.lastId() > lastId) {
            ended.get().forEach(it -> added.put(it.id(), it));
        }
        file.faults().forEach(it -> added.put(it.id(), it));
        for (var fault : added.values()) {
            boolean isNew = fault.id() > lastId && fault.id() <= file.lastId();
            if (isNew) {
                listed.put(fault.id(), fault);
                acting.add(fault.id());
                events.add(new FaultEvent(hasRead ? FaultEvent.Kind.INJECTED : FaultEvent.Kind.FOUND, fault));
            }
            if (isNew || file.faults().contains(fault)) {
                recordEffect(fault, isNew, nanos);
            }
        }
        endFaults(file, millis, events);
        lastId = file.lastId();
        hasRead = true;
        events.removeIf(it -> it.fault().hidden());
        return events;
    }

    private void endFaults(FaultStore.Contents file, long millis, List<FaultEvent> events) {
        for (var fault : List.copyOf(listed.values())) {
            var now = file.faults().stream().filter(it -> it.id() == fault.id()).findFirst();
            if (now.filter(it -> acts(it, millis)).isEmpty() && acting.remove(fault.id())) {
                events.add(new FaultEvent(FaultEvent.Kind.ENDED, fault));
            }
            if (now.isEmpty()) {
                listed.remove(fault.id());
                events.add(new FaultEvent(FaultEvent.Kind.HEALED, fault));
            }
        }
    }

    /** The relay ends a link fault by itself when it expires. Any other lasts until somebody heals it. */
    private static boolean acts(Fault fault, long millis) {
        return !fault.hasHealingBegun() && !(fault.kind().isLinkFault() && fault.isExpiredAt(millis));
    }

    private void recordEffect(Fault fault, boolean isNew, long nanos) {
        for (var node : fault.nodes()) {
            if (fault.kind().isFatal()) {
                (isNew || fault.mayTerminate(node) ? fatalAt : healingAt).put(node, nanos);
            } else if (fault.kind().effect() == FaultKind.Effect.SUSPEND) {
                suspendedAt.put(node, nanos);
            }
        }
    }

    /** What accounts for the exit of a node that still ran at this time. */
    synchronized ProcessEvent.Explanation explainExit(String node, long lastSeen) {
        if (isSince(fatalAt.get(node), lastSeen)) {
            return ProcessEvent.Explanation.FAULT;
        }
        return isSince(healingAt.get(node), lastSeen)
                ? ProcessEvent.Explanation.HEALING
                : ProcessEvent.Explanation.NONE;
    }

    /** What accounts for the pause of a node that still ran at this time. */
    synchronized ProcessEvent.Explanation explainPause(String node, long lastSeen) {
        return isSince(suspendedAt.get(node), lastSeen) ? ProcessEvent.Explanation.FAULT : explainExit(node, lastSeen);
    }

    private static boolean isSince(@Nullable Long reading, long start) {
        return reading != null && reading - start >= 0;
    }
}

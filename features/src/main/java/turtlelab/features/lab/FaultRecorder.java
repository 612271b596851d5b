package turtlelab.features.lab;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.base.Waits;
import turtlelab.features.timeline.FaultSpan;
import turtlelab.features.timeline.Timeline;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fault.schedule.FaultScript;
import turtlelab.labctl.lab.LiveLab;

/**
 * A recorder that adds a lab's faults to the timeline, whichever process injects them. It follows the lab's fault
 * file, and {@link LabObserver} tells it of nodes that are killed or paused without an entry there. Thread-safe.
 */
final class FaultRecorder {
    /** A number that no fault of a timeline has. */
    private static final int NO_FAULT = 0;

    private final LiveLab lab;
    private final FaultStore store;
    private final Timeline timeline;
    private final ScenarioClients clients;
    private final Consumer<Duration> onForeignFault;
    /** The timeline's number of each active fault, by its ID in the file. */
    private final Map<Integer, Integer> listed = new HashMap<>();
    /** The timeline's number of the fault that keeps each node down or paused. */
    private final Map<String, Integer> outages = new HashMap<>();
    /** For each node, the latest time at which a known fault could keep it down. */
    private final Map<String, Duration> explainedUntil = new HashMap<>();

    private final Duration start;
    private int lastId;
    private int lastNumber;
    private boolean isInjecting;

    /** The callback gets the time of each fault that no step injects. */
    FaultRecorder(LiveLab lab, Timeline timeline, ScenarioClients clients, Consumer<Duration> onForeignFault) {
        this.lab = lab;
        this.store = new FaultStore(lab.faultDaemon());
        this.timeline = timeline;
        this.clients = clients;
        this.onForeignFault = onForeignFault;
        this.start = timeline.now();
        var earlier = store.read();
        lastId = earlier.lastId();
        earlier.faults().stream()
                .filter(it -> !it.hidden())
                .forEach(it -> timeline.add("already active: " + it.words()));
    }

    /** Runs an injection. The script gets the fault as it was requested, since a role may be another node next time. */
    Fault record(FaultSpec spec, Waits.Result<Fault> injection) throws InterruptedException {
        setInjecting(true);
        try {
            var fault = injection.get();
            synchronized (this) {
                poll();
                timeline.setScript(listed.getOrDefault(fault.id(), lastNumber), spec.describe());
            }
            return fault;
        } finally {
            setInjecting(false);
        }
    }

    private synchronized void setInjecting(boolean value) {
        if (value) {
            poll();
        }
        isInjecting = value;
    }

    synchronized void poll() {
        var contents = store.read();
        if (contents.lastId() > lastId) {
            var added = new TreeMap<Integer, Fault>();
            store.readEnded().forEach(it -> added.put(it.id(), it));
            contents.faults().forEach(it -> added.put(it.id(), it));
            added.subMap(lastId, false, contents.lastId(), true).values().stream()
                    .filter(it -> !it.hidden())
                    .forEach(this::add);
        }
        lastId = contents.lastId();
        var ended = new HashSet<>(listed.keySet());
        for (var fault : contents.faults()) {
            boolean hasLapsed = fault.kind().isLinkFault() && fault.isExpiredAt(FaultStore.now());
            if (!fault.hasHealingBegun() && !hasLapsed) {
                ended.remove(fault.id());
            }
            explain(fault);
        }
        for (var id : ended) {
            var number = Objects.requireNonNull(listed.remove(id));
            timeline.endFault(number, timeline.now());
            outages.values().remove(number);
        }
    }

    private void explain(Fault fault) {
        if (fault.kind().isFatal() || fault.kind().effect() == FaultKind.Effect.SUSPEND) {
            fault.nodes().forEach(it -> explainedUntil.put(it, timeline.now()));
        }
    }

    private void add(Fault fault) {
        var at = Collections.max(List.of(
                start, timeline.now().minusMillis(Math.max(0, FaultStore.now() - fault.since() - 1))));
        var script = switch (fault.kind()) { // their words name nodes, which their syntax does not take
            case HALVES, BRIDGE -> fault.words().replaceFirst("\\S+", "partition");
            case RING -> fault.kind().label();
            default -> fault.words();
        };
        boolean isFastClock =
                fault.kind() == FaultKind.CLOCK_DRIFT && fault.dose().amount() > 0;
        lastNumber = timeline.addFault(new FaultSpan(
                isFastClock ? FaultSpan.Effect.FAST_CLOCK : FaultSpan.Effect.OTHER,
                fault.words(),
                script,
                lanesOf(fault),
                at,
                fault.kind().isInstant() ? Optional.of(at) : Optional.empty()));
        listed.put(fault.id(), lastNumber);
        explain(fault);
        if (fault.nodes().size() == 1 && (fault.kind().endsAtStart() || fault.kind() == FaultKind.PAUSE)) {
            outages.put(fault.nodes().getFirst(), lastNumber);
        }
        if (!isInjecting) {
            onForeignFault.accept(at);
        }
    }

    private List<String> lanesOf(Fault fault) {
        var processes = clients.processesUnder(fault);
        if (!processes.isEmpty()) {
            return processes;
        }
        var nodes = lab.spec().nodes().stream().map(NodeSpec::name).toList();
        var targets = nodes.stream().filter(fault::targets).toList();
        return targets.isEmpty() ? nodes : targets;
    }

    /** Notes that this node will exit without a fault. */
    synchronized void expectExit(String node) {
        outages.putIfAbsent(node, NO_FAULT);
    }

    /** Records that a step is about to stop this node. */
    synchronized void recordStop(String node) {
        recordUp(node);
        addOutage(FaultScript.STOP, node, timeline.now());
    }

    /** Records a node that ran at the given time and is now killed or paused, unless a known fault explains that. */
    synchronized void recordDown(FaultKind kind, String node, Duration lastUp) {
        poll();
        if (!outages.containsKey(node)
                && explainedUntil.getOrDefault(node, Duration.ZERO).compareTo(lastUp) < 0) {
            addOutage(kind.label(), node, lastUp);
            onForeignFault.accept(lastUp);
        }
    }

    private void addOutage(String verb, String node, Duration at) {
        var words = verb + " " + node;
        outages.put(
                node,
                timeline.addFault(
                        new FaultSpan(FaultSpan.Effect.OTHER, words, words, List.of(node), at, Optional.empty())));
    }

    /** Records that a node runs again, or is about to. */
    synchronized void recordUp(String node) {
        var number = outages.remove(node);
        if (number != null) {
            timeline.endFault(number, timeline.now());
            explainedUntil.put(node, timeline.now());
        }
    }
}

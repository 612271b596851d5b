package turtlelab.labctl.timeline.recorder;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import turtlelab.common.client.NodeStatus;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.fault.event.FaultEvent;
import turtlelab.labctl.fault.event.LabListener;
import turtlelab.labctl.fault.event.NodeListener;
import turtlelab.labctl.fault.event.ProcessEvent;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fault.model.OutageKind;
import turtlelab.labctl.fault.schedule.FaultScript;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.timeline.FaultSpan;
import turtlelab.labctl.timeline.OutageSpan;
import turtlelab.labctl.timeline.Timeline;
import turtlelab.labctl.timeline.TimelineEvent;

/**
 * A recorder that adds a lab's faults to the timeline, whichever process injects them. A node that is killed or paused
 * without such a fault is recorded as one too. Thread-safe.
 */
public final class FaultRecorder implements LabListener {
    private static final Duration INTERVAL = Duration.ofMillis(50);

    /** A number that no fault of a timeline has. */
    private static final int NO_FAULT = 0;

    private final LiveLab lab;
    private final Timeline timeline;
    private final Function<Fault, List<String>> processesUnder;
    private final Consumer<Duration> onForeignFault;
    /** The timeline's number of each active fault, by its ID in the file. */
    private final Map<Integer, Integer> listed = new HashMap<>();
    /** The timeline's number of the fault that keeps each node down or paused. */
    private final Map<String, Integer> outages = new HashMap<>();

    private final Duration start;
    private long term;
    private int lastNumber;
    private int injectedNumber;
    private Optional<FaultSpec> injecting = Optional.empty();

    /**
     * Creates a recorder.
     *
     * @param processesUnder returns the processes on whose connections a fault is
     * @param onForeignFault gets the time of each fault that no step injects
     */
    public FaultRecorder(
            LiveLab lab,
            Timeline timeline,
            Function<Fault, List<String>> processesUnder,
            Consumer<Duration> onForeignFault) {
        this.lab = lab;
        this.timeline = timeline;
        this.processesUnder = processesUnder;
        this.onForeignFault = onForeignFault;
        this.start = timeline.now();
    }

    /** Gives the script the fault as it was requested, since a role may be another node next time. */
    public synchronized void recordRequest(Fault fault, FaultSpec spec) {
        timeline.setScript(listed.getOrDefault(fault.id(), lastNumber), spec.describe());
    }

    /** Sets the fault that a step is injecting now, if any. */
    public synchronized void setInjecting(Optional<FaultSpec> spec) {
        injecting = spec;
        injectedNumber = NO_FAULT;
    }

    /** Keeps the outage that a step is injecting out of the script, since a replay would fail at it. */
    public synchronized void recordNotMet() {
        timeline.setScript(injectedNumber, "");
    }

    @Override
    public void awaitFaultPoll() throws InterruptedException {
        lab.time().pause(INTERVAL);
    }

    @Override
    public synchronized void onFault(FaultEvent event) {
        switch (event.kind()) {
            case FOUND -> timeline.add("already active: " + event.fault().words());
            case INJECTED -> add(event.fault());
            case ENDED -> end(event.fault());
            case HEALED -> {}
        }
    }

    @Override
    public void onError(RuntimeException failure) {
        timeline.add("the lab cannot be observed: " + failure.getMessage());
    }

    @Override
    public Optional<NodeListener> listenTo(NodeSpec node) {
        timeline.addNode(node.name());
        return Optional.of(new NodeRecorder(lab, node.name(), this));
    }

    private void end(Fault fault) {
        var number = listed.remove(fault.id());
        if (number != null) {
            timeline.endFault(number, timeline.now());
            outages.values().remove(number);
        }
    }

    /** Records the leader of a new term. */
    synchronized void recordStatus(String node, NodeStatus status) {
        if (status.isLeader() && status.term() > term) {
            term = status.term();
            timeline.add(TimelineEvent.Kind.LEADER, node, "leader in term " + term);
        }
    }

    private void add(Fault fault) {
        var at = Collections.max(List.of(
                start, timeline.now().minusMillis(Math.max(0, FaultStore.now() - fault.since() - 1))));
        var script = switch (fault.kind()) { // their words name nodes, which their syntax does not take
            case HALVES, BRIDGE -> fault.words().replaceFirst("\\S+", "partition");
            case RING -> fault.kind().label();
            case ISOLATE_MEMBER -> fault.kind().label() + " " + fault.nodes().getFirst();
            default -> fault.words();
        };
        var effect = effectOf(fault);
        lastNumber = timeline.addFault(new FaultSpan(
                effect,
                fault.words(),
                script,
                lanesOf(fault),
                at,
                fault.kind().isInstant() && effect != FaultSpan.Effect.SELF_ENDING
                        ? Optional.of(at)
                        : Optional.empty()));
        listed.put(fault.id(), lastNumber);
        fault.kind().outage().ifPresent(it -> markOutage(it, fault));
        if (fault.nodes().size() == 1 && (fault.kind().endsAtStart() || fault.kind() == FaultKind.PAUSE)) {
            outages.put(fault.nodes().getFirst(), lastNumber);
        }
        if (injecting.isPresent()) {
            injectedNumber = lastNumber;
        } else {
            onForeignFault.accept(at);
        }
    }

    private void markOutage(OutageKind kind, Fault fault) {
        var member = lab.spec().nodes().stream()
                .map(NodeSpec::name)
                .filter(it -> kind == OutageKind.ISOLATE_MEMBER && fault.targets(it))
                .findFirst()
                .orElse("");
        boolean isOptional = injecting.filter(FaultSpec::isOptional).isPresent();
        for (var process : processesUnder.apply(fault)) {
            timeline.markOutage(lastNumber, new OutageSpan.Target(kind, process, member, isOptional));
        }
    }

    private static FaultSpan.Effect effectOf(Fault fault) {
        var kind = fault.kind();
        if (kind == FaultKind.CLOCK_DRIFT && fault.dose().amount() > 0) {
            return FaultSpan.Effect.FAST_CLOCK;
        }
        return kind.isClientOutage() && kind.isInstant() ? FaultSpan.Effect.SELF_ENDING : FaultSpan.Effect.OTHER;
    }

    private List<String> lanesOf(Fault fault) {
        var processes = processesUnder.apply(fault);
        if (!processes.isEmpty()) {
            return processes;
        }
        var nodes = lab.spec().nodes().stream().map(NodeSpec::name).toList();
        var targets = nodes.stream().filter(fault::targets).toList();
        return targets.isEmpty() ? nodes : targets;
    }

    /** Notes that this node will exit without a fault. */
    public synchronized void expectExit(String node) {
        outages.putIfAbsent(node, NO_FAULT);
    }

    /** Records that a step is about to stop this node. */
    public synchronized void recordStop(String node) {
        recordUp(node);
        addOutage(FaultScript.STOP, node, timeline.now());
    }

    /** Records that a node was killed or paused, unless a fault or a step explains that. */
    synchronized void recordDown(FaultKind kind, String node, ProcessEvent event) {
        if (event.explanation() == ProcessEvent.Explanation.FAULT
                || event.explanation() == ProcessEvent.Explanation.HEALING) {
            return;
        }
        var lastUp = timeline.now().minus(lab.time().since(event.notBefore()));
        if (!outages.containsKey(node)) {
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
        }
    }
}

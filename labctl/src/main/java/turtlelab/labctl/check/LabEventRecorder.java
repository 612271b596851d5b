package turtlelab.labctl.check;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import turtlelab.checker.workload.HistoryRecorder;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fault.event.FaultAnnouncer;
import turtlelab.labctl.fault.event.FaultEvent;
import turtlelab.labctl.fault.event.LabListener;
import turtlelab.labctl.fault.event.NodeListener;
import turtlelab.labctl.fault.event.ProcessEvent;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.SignalRecord;
import turtlelab.labctl.lab.status.ExitError;

/** A listener that adds a lab's faults and steps, and the stops, starts and crashes of its nodes, to a history. */
final class LabEventRecorder implements LabListener {
    private static final int MAX_LOG_LINES = 2000;

    private final LiveLab lab;
    private final Set<String> names;
    private final HistoryRecorder recorder;
    private final Consumer<String> output;
    private final FaultAnnouncer announcer;
    private final StepFollower steps;

    LabEventRecorder(
            LiveLab lab, Set<String> names, HistoryRecorder recorder, StepFollower steps, Consumer<String> output) {
        this.steps = steps;
        this.lab = lab;
        this.names = names;
        this.recorder = recorder;
        this.output = output;
        this.announcer = new FaultAnnouncer(lab.time(), output);
    }

    @Override
    public void awaitFaultPoll() throws InterruptedException {
        announcer.awaitFaultPoll();
        steps.poll();
    }

    @Override
    public void onFault(FaultEvent event) {
        var fault = event.fault();
        switch (event.kind()) {
            case FOUND, INJECTED -> recorder.injected(fault.id(), fault.words());
            case ENDED -> {}
            case HEALED -> recorder.healed(fault.id());
        }
        steps.onFault(event);
        announcer.onFault(event);
    }

    @Override
    public void onError(RuntimeException failure) {
        announcer.onError(failure);
    }

    @Override
    public Optional<NodeListener> listenTo(NodeSpec node) {
        return names.contains(node.name()) ? Optional.of(new ProcessRecorder(node)) : Optional.empty();
    }

    private List<String> readLog(NodeSpec node) {
        try {
            return lab.lastLogLines(node, MAX_LOG_LINES);
        } catch (LabException _) {
            return List.of();
        }
    }

    private final class ProcessRecorder implements NodeListener {
        private final String name;
        private final CrashDetector crashes;
        private final SignalRecord signals;

        /** The process that the last lookup has found, and the one before it, of which an exit tells. */
        private Optional<NodeProcess> current = Optional.empty();

        private Optional<NodeProcess> previous = Optional.empty();

        ProcessRecorder(NodeSpec node) {
            name = node.name();
            signals = new SignalRecord(lab.folder(), node);
            crashes = new CrashDetector(() -> readLog(node));
        }

        @Override
        public void awaitProcessPoll() throws InterruptedException {
            lab.time().pause(lab.driver().requestTimeout().dividedBy(10));
        }

        @Override
        public void onProcess(Optional<NodeProcess> process) {
            previous = current;
            current = process;
        }

        @Override
        public void onChange(ProcessEvent event) {
            steps.poll(); // so that an operation precedes its effect
            switch (event.kind()) {
                case FOUND_STOPPED -> recorder.processChanged(name, false);
                case EXITED -> recordExit(event);
                case STARTED -> {
                    crashes.findPanic().ifPresent(this::recordCrash);
                    steps.recordChange(name + " started", event.notBefore());
                    recorder.processChanged(name, true);
                }
                case PAUSED -> recordPause(true, event);
                case RESUMED -> recordPause(false, event);
            }
        }

        /** {@code labctl down} also removes the record of its signals, and the log. */
        private void recordExit(ProcessEvent event) {
            boolean isByLabctl =
                    previous.filter(it -> signals.hasEnded(it.pid())).isPresent()
                            || lab.folder().isGone();
            var crash = crashes.findCrash(isByLabctl ? ProcessEvent.Explanation.FAULT : event.explanation());
            crash.ifPresent(this::recordCrash);
            if (crash.isEmpty() && !isByLabctl && event.explanation() != ProcessEvent.Explanation.FAULT) {
                steps.recordChange(name + " stopped", event.notBefore());
            }
            recorder.processChanged(name, false);
        }

        /** A throttled node is paused twice a second, and works in between. */
        private void recordPause(boolean isPaused, ProcessEvent event) {
            if (!isPaused || !steps.hasFault(FaultKind.STARVE, name)) {
                steps.recordChange(name + (isPaused ? " was paused" : " was resumed"), event.notBefore());
                recorder.steps().recordPause(name, isPaused);
            }
        }

        @Override
        public void close() {
            crashes.findPanic().ifPresent(this::recordCrash);
        }

        private void recordCrash(List<String> logLines) {
            if (steps.hasFault(FaultKind.MEMORY_LIMIT, name)
                    && logLines.stream().anyMatch(it -> ExitError.Kind.of(it) == ExitError.Kind.OUT_OF_MEMORY)) {
                return; // Go ends with a fatal error when it gets no memory.
            }
            output.accept("%s crashed: see `labctl logs %s`".formatted(name, name));
            recorder.crashed(name, logLines);
        }
    }
}

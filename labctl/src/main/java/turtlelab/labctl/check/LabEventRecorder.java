package turtlelab.labctl.check;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import turtlelab.checker.workload.HistoryRecorder;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fault.event.FaultAnnouncer;
import turtlelab.labctl.fault.event.FaultEvent;
import turtlelab.labctl.fault.event.LabListener;
import turtlelab.labctl.fault.event.NodeListener;
import turtlelab.labctl.fault.event.ProcessEvent;
import turtlelab.labctl.lab.LiveLab;

/** A listener that adds a lab's faults, and the stops, starts and crashes of its nodes, to a history. */
final class LabEventRecorder implements LabListener {
    private static final int MAX_LOG_LINES = 2000;

    private final LiveLab lab;
    private final Set<String> names;
    private final HistoryRecorder recorder;
    private final Consumer<String> output;
    private final FaultAnnouncer announcer;

    LabEventRecorder(LiveLab lab, Set<String> names, HistoryRecorder recorder, Consumer<String> output) {
        this.lab = lab;
        this.names = names;
        this.recorder = recorder;
        this.output = output;
        this.announcer = new FaultAnnouncer(lab.time(), output);
    }

    @Override
    public void awaitFaultPoll() throws InterruptedException {
        announcer.awaitFaultPoll();
    }

    @Override
    public void onFault(FaultEvent event) {
        var fault = event.fault();
        switch (event.kind()) {
            case FOUND, INJECTED -> recorder.injected(fault.id(), fault.words());
            case ENDED -> {}
            case HEALED -> recorder.healed(fault.id());
        }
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

        ProcessRecorder(NodeSpec node) {
            name = node.name();
            crashes = new CrashDetector(() -> readLog(node));
        }

        @Override
        public void awaitProcessPoll() throws InterruptedException {
            lab.time().pause(lab.driver().requestTimeout().dividedBy(10));
        }

        @Override
        public void onChange(ProcessEvent event) {
            switch (event.kind()) {
                case FOUND_STOPPED -> recorder.processChanged(name, false);
                case EXITED -> {
                    crashes.findCrash(event.explanation()).ifPresent(this::recordCrash);
                    recorder.processChanged(name, false);
                }
                case STARTED -> {
                    crashes.findPanic().ifPresent(this::recordCrash);
                    recorder.processChanged(name, true);
                }
                case PAUSED, RESUMED -> {}
            }
        }

        @Override
        public void close() {
            crashes.findPanic().ifPresent(this::recordCrash);
        }

        private void recordCrash(List<String> logLines) {
            output.accept("%s crashed: see `labctl logs %s`".formatted(name, name));
            recorder.crashed(name, logLines);
        }
    }
}

package turtlelab.labctl.check;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Consumer;
import turtlelab.checker.workload.StepRecorder;
import turtlelab.common.base.Clock;
import turtlelab.labctl.fault.event.FaultEvent;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.OperationReader;

/**
 * A follower of what is done to a lab besides faults. It records labctl's operations, and those changes that neither an
 * operation nor a fault accounts for. Thread-safe.
 */
final class StepFollower {
    private final OperationReader operations;
    private final StepRecorder recorder;
    private final Clock time;
    private final Consumer<String> output;
    private final long start;

    /** The number of each open operation's step. */
    private final Map<String, Integer> open = new HashMap<>();

    private final Map<Integer, Fault> faults = new HashMap<>();
    private OptionalLong lastBusy = OptionalLong.empty();

    StepFollower(LiveLab lab, StepRecorder recorder, Consumer<String> output) {
        this.operations = new OperationReader(lab.folder());
        this.recorder = recorder;
        this.time = lab.time();
        this.output = output;
        start = time.nanos();
    }

    synchronized void poll() {
        noteIfBusy();
        for (var event : operations.poll()) {
            lastBusy = OptionalLong.of(time.nanos());
            switch (event) {
                case OperationReader.Event.Begun(var id, var words) -> {
                    open.put(id, recorder.recordBegin(words));
                    print(words);
                }
                case OperationReader.Event.Ended(var id) -> recorder.recordEnd(Objects.requireNonNull(open.remove(id)));
            }
        }
    }

    synchronized void onFault(FaultEvent event) {
        if (event.kind() == FaultEvent.Kind.HEALED) {
            noteIfBusy();
            faults.remove(event.fault().id());
        } else {
            faults.put(event.fault().id(), event.fault());
        }
    }

    /** Whether a fault of this kind is listed for the node. */
    synchronized boolean hasFault(FaultKind kind, String node) {
        return faults.values().stream()
                .anyMatch(it -> it.kind() == kind && it.nodes().contains(node));
    }

    /** Records a change that has happened since this reading of the clock, unless labctl may have made it. */
    synchronized void recordChange(String words, long notBefore) {
        poll();
        if (lastBusy.isEmpty() || lastBusy.getAsLong() - notBefore < 0) {
            recorder.recordObservation(time.since(notBefore), words);
            print(words);
        }
    }

    private void noteIfBusy() {
        boolean changesProcesses = faults.values().stream()
                .anyMatch(it -> it.kind().isFatal() || it.kind().effect() == FaultKind.Effect.SUSPEND);
        if (!open.isEmpty() || changesProcesses) {
            lastBusy = OptionalLong.of(time.nanos());
        }
    }

    private void print(String text) {
        output.accept(
                String.format(Locale.ROOT, "%6.1f s  %s", time.since(start).toMillis() / 1e3, text));
    }
}

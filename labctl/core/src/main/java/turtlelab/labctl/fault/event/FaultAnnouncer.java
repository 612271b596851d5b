package turtlelab.labctl.fault.event;

import java.time.Duration;
import java.util.Locale;
import java.util.function.Consumer;
import turtlelab.common.base.Clock;

/** A listener that prints each injection and each healing, with the seconds since its creation. */
public final class FaultAnnouncer implements LabListener {
    private static final Duration INTERVAL = Duration.ofMillis(20);

    private final Clock time;
    private final Consumer<String> output;
    private final long start;

    public FaultAnnouncer(Clock time, Consumer<String> output) {
        this.time = time;
        this.output = output;
        this.start = time.nanos();
    }

    @Override
    public void awaitFaultPoll() throws InterruptedException {
        time.pause(INTERVAL);
    }

    @Override
    public void onFault(FaultEvent event) {
        var fault = event.fault();
        switch (event.kind()) {
            case FOUND, INJECTED -> print(fault.words() + ", " + fault.remaining(fault.since()));
            case ENDED -> {}
            case HEALED -> print("healed: " + fault.words());
        }
    }

    @Override
    public void onError(RuntimeException failure) {
        print("the faults cannot be followed: " + failure.getMessage());
    }

    private void print(String text) {
        output.accept(
                String.format(Locale.ROOT, "%6.1f s  %s", time.since(start).toMillis() / 1e3, text));
    }
}

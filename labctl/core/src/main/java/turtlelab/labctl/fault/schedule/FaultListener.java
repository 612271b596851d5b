package turtlelab.labctl.fault.schedule;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import turtlelab.common.base.Clock;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.lab.LiveLab;

/** A poller that reports each fault that any process injects or heals in a lab, until closed. */
public final class FaultListener implements AutoCloseable {

    private final FaultStore store;
    private final Clock time;
    private final long startNanos;
    private final Consumer<FaultEvent> listener;
    private final Map<Integer, Fault> known = new TreeMap<>();
    private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("fault-listener").factory());

    /** An event: a fault was injected or healed, this long after the start. */
    public record FaultEvent(Duration at, Fault fault, boolean healed) {
        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "%6.1f s  %s",
                    at.toMillis() / 1e3,
                    healed ? "healed: " + fault.words() : fault.words() + ", " + fault.remaining(fault.since()));
        }
    }

    public FaultListener(LiveLab lab, Consumer<FaultEvent> listener) {
        this.store = new FaultStore(lab.faultDaemon());
        this.time = lab.time();
        this.startNanos = time.nanos();
        this.listener = listener;
        var _ = executor.scheduleWithFixedDelay(this::poll, 0, 20, TimeUnit.MILLISECONDS);
    }

    private synchronized void poll() {
        var now = store.read().faults();
        for (var fault : List.copyOf(known.values())) {
            if (now.stream().noneMatch(it -> it.id() == fault.id())) {
                known.remove(fault.id());
                listener.accept(new FaultEvent(time.since(startNanos), fault, true));
            }
        }
        for (var fault : now) {
            if (!fault.hidden() && known.putIfAbsent(fault.id(), fault) == null) {
                listener.accept(new FaultEvent(time.since(startNanos), fault, false));
            }
        }
    }

    @Override
    public void close() {
        executor.shutdown();
        poll();
    }
}

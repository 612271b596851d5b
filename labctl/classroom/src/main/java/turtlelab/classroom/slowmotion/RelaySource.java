package turtlelab.classroom.slowmotion;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.event.LabEventSource;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fault.control.RelayControlClient;
import turtlelab.labctl.fault.relay.MessageEvent;
import turtlelab.labctl.fault.relay.RelayLink;
import turtlelab.labctl.fault.relay.TrafficObserver;
import turtlelab.labctl.lab.LiveLab;

/**
 * An event source for the messages and bytes at the lab's relays. It reconnects when the fault
 * daemon restarts.
 */
record RelaySource(Supplier<LiveLab> lab) implements LabEventSource {

    private static final Duration SLOW_INTERVAL = Duration.ofMillis(500);
    private static final Duration BATCH_DELAY = Duration.ofMillis(50);

    /** At normal speed the page draws one heartbeat for each link in this time. */
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofMillis(600);

    private static final Duration PAUSED_INTERVAL = Duration.ofSeconds(20);

    @Override
    public void follow(Consumer<LabEvent> listener) throws InterruptedException {
        while (true) {
            var held = new HashMap<Long, MessageEvent>();
            try (var control = new RelayControlClient(lab.get().faultDaemon())) {
                while (true) {
                    var now = lab.get();
                    boolean isPaused = now.faultDaemon().pace() == ClockSpeed.HAND;
                    long began = now.time().nanos();
                    var traffic = control.awaitTraffic(isPaused ? PAUSED_INTERVAL : HEARTBEAT_INTERVAL);
                    emit(traffic, held, listener);
                    var left = (traffic.races() ? SLOW_INTERVAL : BATCH_DELAY)
                            .minus(now.time().since(began));
                    if (left.isPositive()) {
                        now.time().pause(left);
                    }
                }
            } catch (IOException _) { // the fault daemon is gone, and its held messages with it
                if (!Thread.currentThread().isInterrupted()) {
                    held.values().forEach(it -> listener.accept(event(it.lost())));
                }
            }
            lab.get().time().pause(SLOW_INTERVAL);
        }
    }

    private void emit(TrafficObserver.Update traffic, Map<Long, MessageEvent> held, Consumer<LabEvent> listener) {
        var nodes = lab.get().spec().nodes().stream().map(NodeSpec::name).toList();
        Predicate<RelayLink> isOurs = it -> nodes.contains(it.from()) && nodes.contains(it.to());
        for (var message : traffic.messages()) {
            if (held.remove(message.number()) != null || isOurs.test(message.link())) {
                if (message.fate() == MessageEvent.Status.HELD) {
                    held.put(message.number(), message);
                }
                listener.accept(event(message));
            }
        }
        traffic.flows().stream()
                .filter(it -> isOurs.test(it.link()))
                .map(it -> new LabEvent.Flow(it.link().from(), it.link().to(), it.kinds(), it.bytes()))
                .forEach(listener);
    }

    private static LabEvent event(MessageEvent message) {
        return new LabEvent.Message(
                message.number(),
                message.link().from(),
                message.link().to(),
                message.kind(),
                message.term(),
                message.index(),
                message.entries(),
                message.sent(),
                message.fate() == MessageEvent.Status.PASSED ? Optional.of(message.arrives()) : Optional.empty(),
                LabEvent.Delivery.valueOf(message.fate().name()),
                message.fields());
    }
}

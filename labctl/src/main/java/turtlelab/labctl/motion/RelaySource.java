package turtlelab.labctl.motion;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import turtlelab.classroom.event.Event;
import turtlelab.classroom.event.Source;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.relay.Link;
import turtlelab.labctl.relay.Lookout;
import turtlelab.labctl.relay.Passing;
import turtlelab.labctl.warden.GateLine;

/**
 * An event source for the messages and bytes at the lab's relays. It reconnects when the fault daemon restarts.
 */
record RelaySource(Supplier<LiveLab> lab) implements Source {

    private static final Duration LOOK = Duration.ofMillis(50);
    private static final Duration AGAIN = Duration.ofMillis(500);

    @Override
    public void follow(Consumer<Event> listener) throws InterruptedException {
        while (true) {
            var held = new HashMap<Long, Passing>();
            try (var gate = new GateLine(lab.get().lodge())) {
                while (true) {
                    var news = gate.news();
                    tell(news, held, listener);
                    lab.get().time().pause(news.races() ? AGAIN : LOOK);
                }
            } catch (IOException _) { // the fault daemon is gone, and its held messages with it
                if (!Thread.currentThread().isInterrupted()) {
                    held.values().forEach(it -> listener.accept(event(it.lost())));
                }
            }
            lab.get().time().pause(AGAIN);
        }
    }

    private void tell(Lookout.News news, Map<Long, Passing> held, Consumer<Event> listener) {
        var nodes = lab.get().lab().nodes().stream().map(NodeSpec::name).toList();
        Predicate<Link> isOurs = it -> nodes.contains(it.from()) && nodes.contains(it.to());
        for (var message : news.messages()) {
            if (held.remove(message.number()) != null || isOurs.test(message.link())) {
                if (message.fate() == Passing.Fate.HELD) {
                    held.put(message.number(), message);
                }
                listener.accept(event(message));
            }
        }
        news.flows().stream()
                .filter(it -> isOurs.test(it.link()))
                .map(it -> new Event.Flow(it.link().from(), it.link().to(), it.kinds(), it.bytes()))
                .forEach(listener);
    }

    private static Event event(Passing message) {
        return new Event.Message(
                message.number(),
                message.link().from(),
                message.link().to(),
                message.kind(),
                message.term(),
                message.index(),
                message.entries(),
                message.sent(),
                Optional.of(message.arrives()).filter(_ -> message.fate() == Passing.Fate.PASSED),
                Event.Fate.valueOf(message.fate().name()));
    }
}

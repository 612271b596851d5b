package turtlelab.labctl.motion;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import turtlelab.classroom.event.Event;
import turtlelab.classroom.event.Source;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.join.motion.Pace;
import turtlelab.join.motion.Sight;
import turtlelab.labctl.lab.LiveLab;

/**
 * An event source that polls the Raft inspector of each current node, with one thread per node.
 */
final class LensSource implements Source {

    private static final Duration ROUND = Duration.ofMillis(250);
    private static final Duration SSH_ROUND = Duration.ofSeconds(2);
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final Supplier<LiveLab> lab;

    private final Consumer<String> failing;

    LensSource(Supplier<LiveLab> lab, Consumer<String> failing) {
        this.lab = lab;

        this.failing = failing;
    }

    @Override
    public void follow(Consumer<Event> listener) throws InterruptedException {
        var names = new ConcurrentHashMap<String, String>();
        var threads = new HashMap<NodeSpec, Thread>();
        try {
            while (true) {
                var now = lab.get();
                threads.values().removeIf(it -> !it.isAlive());
                for (var node : now.lab().nodes()) {
                    if (!threads.containsKey(node) && LensLine.reaches(now, node)) {
                        var teller = new SightTeller(node.name(), names, listener);
                        Runnable work = () -> followNode(now, node, teller);
                        threads.put(node, Thread.ofVirtual().name("raft-inspector").start(work));
                    }
                }
                now.time().pause(now.driver() instanceof MachineDriver ? SSH_ROUND : ROUND);
            }
        } finally {
            threads.values().forEach(Thread::interrupt);
        }
    }

    /**
 * Returns when the node's daemon exits; the next scan connects to its successor.
 */
    private void followNode(LiveLab lab, NodeSpec node, SightTeller teller) {
        try (var lens = LensLine.open(lab, node)) {
            for (var before = Optional.<Sight>empty(); ; ) {
                lens.ask(teller.question(lab.time().nanos()));
                var sight = await(lens);
                teller.tell(sight, lab.time().nanos(), lab.lodge().pace() != Pace.FULL);
                compare(node, before, sight);
                before = Optional.of(sight);

                lab.time().pause(teller.pause());
            }

        } catch (IOException | InterruptedException _) {
            return;
        }
    }

    /**
 * A report only signals these changes; other sources fetch the details.
 */
    private void compare(NodeSpec node, Optional<Sight> before, Sight now) {
        if (before.filter(it -> it.failures() == now.failures()).isEmpty()) {
            failing.accept(node.name());
        }
    }

    private Sight await(LensLine lens) throws IOException {
        while (true) {
            try {
                return lens.answer(PATIENCE);
            } catch (SocketTimeoutException _) {
                // paused; another request would only queue up
            }
        }
    }
}

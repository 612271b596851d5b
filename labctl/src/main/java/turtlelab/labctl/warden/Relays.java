package turtlelab.labctl.warden;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.join.base.Clock;
import turtlelab.join.base.Reason;
import turtlelab.labctl.fault.kind.Climate;
import turtlelab.labctl.fault.kind.Fault;
import turtlelab.labctl.fault.kind.Kind;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Relayed;
import turtlelab.labctl.relay.Gate;
import turtlelab.labctl.relay.Link;
import turtlelab.labctl.relay.Relay;
import turtlelab.labctl.relay.Sky;

/**
 * A manager of one relay per port of each listening node; a dead node's port refuses connections.
 */
final class Relays {

    private static final int BACKLOG = 512;
    private static final int KNOCK_MILLIS = 200;
    private static final String STRANGER = "(stranger)";

    private final Daemons daemons;
    private final Gate gate;
    private final Sky sky = new Sky(Clock.SYSTEM, new SplittableRandom());
    private final Map<Door, Relay> open = new HashMap<>();
    private final Set<NodeSpec> starting = new HashSet<>();
    private Map<Integer, Long> beats = Map.of();
    private Set<Link> dropped = Set.of();

    private record Door(NodeSpec node, long pid, int port) {}

    Relays(Daemons daemons, Gate gate) {
        this.gate = gate;
        this.daemons = daemons;
    }

    /**
 * Closes relays whose process is gone, and opens those that this node lacks.
 */
    void follow(LiveLab lab, NodeSpec node) throws IOException {
        for (var each = open.entrySet().iterator(); each.hasNext(); ) {
            var entry = each.next();
            if (!entry.getValue().isOpen() || pid(entry.getKey().node()) != entry.getKey().pid()) {
                entry.getValue().close();
                each.remove();
            }
        }
        starting.remove(node);
        for (int port : lab.lodge().relayed(node).of(lab.lab().ports())) {
            var door = new Door(node, pid(node), port);
            if (door.pid() != 0 && !open.containsKey(door)) {
                open(lab, door);
            }
        }
    }

    /**
 * Whether a node is running but not listening yet.
 */
    boolean awaitNodes() {
        return !starting.isEmpty();
    }

    private long pid(NodeSpec node) {
        return daemons.of(node).map(NodeProcess::pid).orElse(0L);
    }

    private void open(LiveLab lab, Door door) throws IOException {
        var host = lab.driver().place(door.node()).address();
        var front = new InetSocketAddress(host, door.port());
        var behind = new InetSocketAddress(host, Relayed.behind(door.port()));
        if (!listens(behind)) {
            starting.add(door.node());
            return;
        }
        var socket = lab.driver().socket(door.node());
        try {
            socket.bind(front, BACKLOG);
        } catch (IOException e) {
            socket.close();
            throw new IOException(
                    "the relay cannot listen on %s:%d (%s): see `labctl doctor`"
                            .formatted(host, door.port(), Reason.of(e)),
                    e);
        }
        Function<InetSocketAddress, String> caller =
                door.port() == lab.lab().ports().client()
                        ? _ -> Link.CLIENTS
                        : from -> daemons.calling(from, front).map(NodeSpec::name).orElse(STRANGER);
        open.put(
                door,
                new Relay(
                        socket,
                        behind,
                        caller.andThen(it -> new Link(it, door.node().name())),
                        sky,
                        gate));
    }

    private static boolean listens(InetSocketAddress address) {
        try (var knock = new Socket()) {
            knock.connect(address, KNOCK_MILLIS);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    void set(Climate climate, boolean firewallDrops) {
        var weather = new HashMap<>(climate.weather());
        var toReset = new HashSet<>(dropped);
        dropped =
                weather.entrySet().stream()
                        .filter(it -> firewallDrops && it.getValue().cut())
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toSet());
        // After a cut, TCP's backoff would delay the next retry by as long as the cut lasted.
        toReset.removeAll(dropped);
        if (firewallDrops) {
            weather.replaceAll((_, it) -> it.withoutDrops());
        }
        sky.set(weather);
        climate.of(Kind.RESET)
                .filter(it -> it.beat(climate.now()) != beats.getOrDefault(it.id(), -1L))
                .forEach(it -> toReset.addAll(it.links()));
        beats =
                climate.of(Kind.RESET)
                        .collect(Collectors.toMap(Fault::id, it -> it.beat(climate.now())));
        open.values().forEach(relay -> relay.reset(toReset));
    }
}

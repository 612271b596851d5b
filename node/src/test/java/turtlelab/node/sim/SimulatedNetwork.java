package turtlelab.node.sim;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.wire.MessageCodec;
import turtlelab.node.sim.check.FaultCoverage;
import turtlelab.node.sim.check.FaultCoverage.Fact;
import turtlelab.node.sim.check.SimulationTrace;
import turtlelab.node.sim.check.SimulationWorld;
import turtlelab.node.sim.check.VirtualScheduler;

/**
 * A network that delays, duplicates, reorders and drops messages. Nodes are identified by small
 * numbers, which are also their member ids.
 */
final class SimulatedNetwork {
    static final int MAX_NODES = 32;

    private final VirtualScheduler scheduler;
    private final SplittableRandom random;
    private final SimulationTrace trace;
    private final FaultCoverage faultCoverage;
    private final Consumer<RaftMessage> delivery;
    private final boolean[][] cut = new boolean[MAX_NODES][MAX_NODES];
    private final long[][] cloggedUntil = new long[MAX_NODES][MAX_NODES];
    private final long[][] newestArrival = new long[MAX_NODES][MAX_NODES];
    private final long[][] busyUntil = new long[MAX_NODES][MAX_NODES];
    private LinkQuality quality = LinkQuality.HEALTHY;
    private long fixedDelay;
    private final Map<Integer, SlowLink> slowLinks = new HashMap<>();

    SimulatedNetwork(SimulationWorld world, SplittableRandom random, Consumer<RaftMessage> delivery) {
        this.scheduler = world.scheduler();
        this.trace = world.trace();
        this.faultCoverage = world.coverage();
        this.random = random;
        this.delivery = delivery;
    }

    void send(MemberId to, RaftMessage message) {
        if (message instanceof RaftMessage.PreVoteResponse answer && !answer.granted()) {
            faultCoverage.count(Fact.PREVOTES_REFUSED);
        }
        if (to.value() <= 0 || to.value() >= MAX_NODES || random.nextInt(100) < quality.loss) {
            faultCoverage.count(Fact.MESSAGES_LOST);
            return;
        }
        transmit(message);
        if (quality.duplicated > 0 && random.nextInt(100) < quality.duplicated) {
            faultCoverage.count(Fact.MESSAGES_DOUBLED);
            transmit(message);
        }
    }

    void setQuality(LinkQuality quality) {
        this.quality = quality;
        trace.event(
                "network: %d %% lost, %d %% doubled, delays times %d",
                quality.loss, quality.duplicated, quality.slowness);
    }

    /** Replaces the random delays. */
    void setFixedDelay(long nanos) {
        fixedDelay = nanos;
    }

    /** From now on messages to and from the node share a bandwidth in each direction, in order. */
    void slowDown(int node, int bytesPerSecond, long jitterNanos) {
        slowLinks.put(node, new SlowLink(bytesPerSecond, jitterNanos));
    }

    void cut(int from, int to) {
        cut[from][to] = true;
        trace.event("link %d -> %d is cut", from, to);
    }

    /** Messages wait until the link opens, then arrive together. */
    void clog(int from, int to, long nanos) {
        cloggedUntil[from][to] = scheduler.nanos() + nanos;
        faultCoverage.count(Fact.CLOGS);
        trace.event("link %d -> %d is clogged", from, to);
    }

    void heal() {
        for (int from = 0; from < MAX_NODES; from++) {
            Arrays.fill(cut[from], false);
            Arrays.fill(cloggedUntil[from], 0);
        }
        trace.event("all links are healed");
    }

    boolean isCut(int from, int to) {
        return cut[from][to];
    }

    private void transmit(RaftMessage message) {
        var from = (int) message.from().value();
        var to = (int) message.to().value();
        var clog = Math.max(0, cloggedUntil[from][to] - scheduler.nanos());
        var arrival = scheduler.nanos() + clog + delay();
        var slow = slowLinks.getOrDefault(to, slowLinks.get(from));
        if (slow != null) {
            long sending = MessageCodec.encode(message).remaining() * 1_000_000_000L / slow.bytesPerSecond;
            busyUntil[from][to] = Math.max(arrival, busyUntil[from][to]) + sending;
            arrival =
                    Math.max(newestArrival[from][to] + 1, busyUntil[from][to] + random.nextLong(slow.jitterNanos + 1));
        }
        if (arrival < newestArrival[from][to]) {
            faultCoverage.count(Fact.MESSAGES_OVERTAKEN);
        }
        newestArrival[from][to] = Math.max(arrival, newestArrival[from][to]);
        scheduler.after(arrival - scheduler.nanos(), () -> arrive(from, to, message));
    }

    /** A message is dropped if the link is cut on arrival, even if it was sent earlier. */
    private void arrive(int from, int to, RaftMessage message) {
        if (cut[from][to]) {
            faultCoverage.count(Fact.MESSAGES_LOST);
        } else {
            trace.arrives(message);
            delivery.accept(message);
        }
    }

    private long delay() {
        if (fixedDelay > 0) {
            return fixedDelay;
        }
        var kind = random.nextInt(1000);
        var most = kind < 850 ? 4 : kind < 985 ? 50 : kind < 999 ? 400 : quality.slowest;
        return random.nextLong(most * VirtualScheduler.MILLI * quality.slowness) + 1;
    }

    /**
     * The quality of all links.
     *
     * @param loss per cent
     * @param duplicated per cent
     * @param slowest milliseconds that one in a thousand messages may take
     */
    record LinkQuality(int loss, int duplicated, int slowness, int slowest) {
        static final LinkQuality HEALTHY = new LinkQuality(0, 0, 1, 400);
    }

    private record SlowLink(int bytesPerSecond, long jitterNanos) {}
}

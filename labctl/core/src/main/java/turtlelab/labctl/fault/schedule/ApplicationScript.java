package turtlelab.labctl.fault.schedule;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import turtlelab.labctl.fault.model.FaultSpec;

/**
 * A generator of random faults on a cluster and on the processes that use it, deterministic for a seed. It alternates
 * between short rounds, which mix both kinds of fault, and a series of long outages of one process after the other.
 * Which process leads differs from run to run, but a series reaches the leader in any case, so a failure tends to
 * repeat. The cluster has only mild faults during an outage, because an election would extend every lease.
 */
public final class ApplicationScript {
    /** Ends leases four times too early. */
    public static final String FAST_CLOCK = "clock-drift leader +300%";

    private static final long MAX_OUTAGE_MILLIS = 60_000;
    private static final long MIN_FAULT_MILLIS = 500;
    private static final List<String> OUTAGES = List.of("isolate %s", "isolate %s", "isolate %s, one-way out");
    private static final List<String> SHORT_FAULTS = List.of(
            "kill %s",
            "restart %s",
            "isolate %s",
            "isolate %s, one-way in",
            "partition %s / leader",
            "flap %s, every 700ms",
            "delay %s 200ms, jitter 100ms",
            "reset %s, every 500ms");

    private final RandomScript cluster;
    private final List<String> processes;
    private final Set<OptionalFault> optional;
    private final RandomGenerator random;
    private final StringBuilder text = new StringBuilder();
    private final long endMillis;
    private long nowMillis;

    /** A fault that no leader can notice in time, so that only an application with fencing survives it. */
    public enum OptionalFault {
        PROCESS_PAUSE,
        FAST_CLOCK
    }

    private ApplicationScript(RandomScript cluster, List<String> processes, Set<OptionalFault> optional) {
        this.cluster = cluster;
        this.processes = new ArrayList<>(processes);
        this.optional = optional;
        this.random = new SplittableRandom(cluster.seed());
        this.endMillis = cluster.length().toMillis();
    }

    /**
     * Generates a script.
     *
     * @param cluster the seed, the length of at least a second, and the faults that the cluster can take
     * @param processes their names as clients of the lab
     */
    public static FaultScript generate(RandomScript cluster, List<String> processes, Set<OptionalFault> optional) {
        return ScriptParser.parse(
                "the random faults of seed " + cluster.seed(),
                new ApplicationScript(cluster, processes, optional).write());
    }

    private String write() {
        nowMillis = Math.min(1000, endMillis / 10);
        for (int rounds = random.nextInt(2); nowMillis < endMillis; rounds = random.nextInt(6, 12)) {
            for (int i = 0; i < rounds; i++) {
                addShortRound();
            }
            Collections.shuffle(processes, random);
            processes.forEach(this::addOutage);
        }
        return text + "at %dms: heal".formatted(endMillis);
    }

    private void addShortRound() {
        long length = random.nextLong(2500, 4500);
        if (!processes.isEmpty() && random.nextInt(3) > 0) {
            add(pick(SHORT_FAULTS).formatted(pick(processes)), length);
        }
        if (optional.contains(OptionalFault.FAST_CLOCK) && random.nextInt(4) == 0) {
            add(FAST_CLOCK, length);
        } else {
            add(cluster.pickAny(random).orElse("kill all, force"), length);
        }
        nowMillis += length + random.nextLong(1000, 2000);
    }

    /** An outage takes about a third of the script, so that a longer script outlasts a longer lease. */
    private void addOutage(String process) {
        long usual = Math.clamp(endMillis / 3, MIN_FAULT_MILLIS, MAX_OUTAGE_MILLIS);
        long length = usual + random.nextLong(usual / 10);
        if (optional.contains(OptionalFault.FAST_CLOCK) && random.nextBoolean()) {
            add(FAST_CLOCK, length);
        } else if (random.nextInt(3) == 0) {
            cluster.pickMild(random).ifPresent(it -> add(it, length));
        }
        boolean pauses = optional.contains(OptionalFault.PROCESS_PAUSE) && random.nextBoolean();
        add((pauses ? "pause %s" : pick(OUTAGES)).formatted(process), length);
        nowMillis += length + random.nextLong(200, 1000);
    }

    private void add(String fault, long wantedMillis) {
        long length = Math.min(wantedMillis, endMillis - nowMillis);
        if (length >= MIN_FAULT_MILLIS) {
            var end = FaultSpec.parse(fault).kind().isInstant() ? "" : ", for " + length + "ms";
            text.append("at %dms: %s%s%n".formatted(nowMillis, fault, end));
        }
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}

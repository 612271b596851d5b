package turtlelab.labctl.fault.schedule;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import turtlelab.labctl.fault.model.FaultKind;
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

    /** A further entry would change the schedule of every recorded seed. */
    private static final List<FaultKind> CLIENT_OUTAGES = List.of(
            FaultKind.EXPIRE_LEASES,
            FaultKind.BREAK_WATCHES,
            FaultKind.COMPACT_WATCHES,
            FaultKind.ISOLATE_MEMBER,
            FaultKind.SILENCE,
            FaultKind.LOSE_RESPONSE,
            FaultKind.INVALIDATE_TOKEN);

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

    /** What a script has only on request. No leader can notice the first two in time, so they need fencing. */
    public enum OptionalFault {
        PROCESS_PAUSE,
        FAST_CLOCK,
        CLIENT_OUTAGE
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

    /**
     * The outage that two of three seeds leave in force after a script with client outages. Healing would rescue a
     * client that is stuck on an isolated member or a silent connection.
     */
    public static Optional<FaultSpec> pickLastingOutage(long seed, List<String> processes) {
        int choice = Math.floorMod(seed, 3);
        if (choice == 0 || processes.isEmpty()) {
            return Optional.empty();
        }
        var kind = choice == 1 ? FaultKind.ISOLATE_MEMBER : FaultKind.SILENCE;
        var process = processes.get(Math.floorMod(seed / 3, processes.size()));
        return Optional.of(FaultSpec.parse(kind.label() + " " + process + ", if-possible"));
    }

    private String write() {
        nowMillis = Math.min(1000, endMillis / 10);
        if (optional.contains(OptionalFault.CLIENT_OUTAGE)) {
            return writeWithClientOutages();
        }
        for (int rounds = random.nextInt(2); nowMillis < endMillis; rounds = random.nextInt(6, 12)) {
            for (int i = 0; i < rounds; i++) {
                addShortRound();
            }
            Collections.shuffle(processes, random);
            processes.forEach(this::addOutage);
        }
        return text + "at %dms: heal".formatted(endMillis);
    }

    /** Only the first third restarts processes, since a restart would repair what an outage has broken. */
    private String writeWithClientOutages() {
        do {
            addShortRound();
        } while (nowMillis < endMillis / 3);
        do {
            if (optional.contains(OptionalFault.PROCESS_PAUSE) || optional.contains(OptionalFault.FAST_CLOCK)) {
                processes.forEach(this::addOutage);
            }
            addClientOutages();
            long length = random.nextLong(2500, 4500);
            add(cluster.pickAny(random).orElse("kill all, force"), length);
            nowMillis = Math.max(nowMillis, Math.min(endMillis, nowMillis + length + 1000));
        } while (nowMillis < endMillis);
        return text + "at %dms: heal".formatted(nowMillis);
    }

    /** Gives each process every outage, even if that takes longer than the script was meant to. */
    private void addClientOutages() {
        var kinds = new ArrayList<>(CLIENT_OUTAGES);
        Collections.shuffle(kinds, random);
        // Each outage is followed by a pause, and the two that last take four pauses each.
        long pause =
                Math.clamp((endMillis - nowMillis) / (15L * Math.max(1, processes.size())), MIN_FAULT_MILLIS, 4000);
        for (var kind : kinds) {
            Collections.shuffle(processes, random);
            for (var process : processes) {
                long length = kind.isInstant() ? 0 : 4 * pause;
                text.append("at %dms: %s %s, if-possible%s%n"
                        .formatted(nowMillis, kind.label(), process, length == 0 ? "" : ", for " + length + "ms"));
                nowMillis += length + pause;
            }
        }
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

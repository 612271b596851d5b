package turtlelab.node.soak;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import turtlelab.common.base.TestTimeouts;
import turtlelab.node.soak.client.SoakClients;
import turtlelab.node.soak.cluster.MemberDiff;
import turtlelab.node.soak.cluster.SoakCluster;
import turtlelab.node.soak.cluster.SoakViolationException;

/** The soak test: runs rounds until the time is up or a guarantee is violated. */
public final class SoakRun {
    private static final int FULL_RUN_MINUTES = 2;
    private static final int MAX_EXTRA_SECONDS = TestTimeouts.seconds(480);

    private final Path directory;
    private final long seed;
    private final SoakPlan plan;
    private final SoakCluster soakCluster;
    private final SoakClients clients;
    private final SoakCounters soakCounters = new SoakCounters();
    private final SoakOperator operator;
    private final SoakActionLog actionLog = new SoakActionLog();

    /** Set by Ctrl-C, which also stops the members, so their failures no longer count. */
    private volatile boolean ending;

    private SoakRun(Path directory, long seed) {
        this.directory = directory;
        this.seed = seed;
        this.plan = new SoakPlan(seed);
        this.soakCluster = new SoakCluster(directory);
        this.clients = new SoakClients(soakCluster, seed);
        var backup = new BackupRestorer(soakCluster, clients, directory);
        this.operator = new SoakOperator(soakCluster, backup, soakCounters, new Random(seed));
    }

    /**
     * Exits with 1 if a guarantee was violated.
     *
     * @param args a dedicated directory, minutes, and the seed
     */
    public static void main(String[] args) throws Exception {
        var soakRun = new SoakRun(Path.of(args[0]), Long.parseLong(args[2]));
        System.exit(soakRun.run(Integer.parseInt(args[1])) ? 0 : 1);
    }

    private boolean run(int minutes) throws Exception {
        Runtime.getRuntime().addShutdownHook(new Thread(this::end, "end"));
        System.out.printf("seed %d, %d minutes%n", seed, minutes);
        soakCluster.bootstrap(SoakPlan.MIN_MEMBERS);
        try (var leaderMonitor = new SoakLeaderMonitor(soakCluster)) {
            boolean kept = passes(minutes);
            if (!ending) {
                new SoakReport(soakCounters, clients, leaderMonitor, soakCluster).print();
            }
            return kept;
        }
    }

    /** Whether all guarantees held for this long. */
    private boolean passes(int minutes) throws InterruptedException {
        long until = System.nanoTime() + TimeUnit.MINUTES.toNanos(minutes);
        try {
            soakCluster.startAll();
            clients.resume();
            while (System.nanoTime() - until < 0) {
                round();
            }
            if (minutes >= FULL_RUN_MINUTES) {
                runMissingActions(until + TimeUnit.SECONDS.toNanos(MAX_EXTRA_SECONDS));
            }
            return true;
        } catch (SoakViolationException e) {
            report(e.getMessage());
        } catch (StatusRuntimeException | IOException e) {
            report("a call to a member failed: " + e);
        }
        return false;
    }

    /** Continues until every fault has had an effect, which gives a slow machine more time. */
    private void runMissingActions(long until) throws SoakViolationException, IOException, InterruptedException {
        while (!soakCounters.missing().isEmpty()) {
            if (System.nanoTime() - until > 0) {
                throw new SoakViolationException("never happened: " + String.join(", ", soakCounters.missing()));
            }
            round();
        }
    }

    private void round() throws SoakViolationException, IOException, InterruptedException {
        soakCounters.count(SoakCounters.Done.ROUNDS);
        actionLog.begin();
        for (var step : plan.next()) {
            TimeUnit.MILLISECONDS.sleep(step.afterMillis());
            actionLog.started(step.action());
            actionLog.completed(operator.perform(step.action()));
        }
        soakCluster.startAll();
        clients.pause();
        var common = MemberDiff.common(soakCluster.all());
        clients.verify(common);
        clients.resume();
        System.out.printf("%s; all equal at revision %d%n", actionLog.rounds().getLast(), common.revision());
    }

    private void report(String violation) {
        if (ending) {
            return;
        }
        var lines = new ArrayList<>(List.of("", "Failed:", violation));
        lines.addAll(List.of("", "What was done last (seed " + seed + "):"));
        lines.addAll(actionLog.rounds());
        lines.addAll(List.of("", "Data and logs of all members are kept in " + directory));
        lines.forEach(System.out::println);
    }

    private void end() {
        ending = true;
        try {
            clients.close();
            soakCluster.close();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}

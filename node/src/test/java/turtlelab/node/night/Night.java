package turtlelab.node.night;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import turtlelab.node.night.client.Clients;
import turtlelab.node.night.cluster.Conviction;
import turtlelab.node.night.cluster.Differences;
import turtlelab.node.night.cluster.Turtles;

/**
 * The soak test: runs rounds until the time is up or a guarantee is violated.
 */
public final class Night {
    private static final int WHOLE_MINUTES = 2;
    private static final int MOST_MORE_MINUTES = 8;

    private final Path directory;
    private final long seed;
    private final Plan plan;
    private final Turtles turtles;
    private final Clients clients;
    private final Tally tally = new Tally();
    private final Operator operator;
    private final Diary diary = new Diary();

    /**
 * Set by Ctrl-C, which also stops the members, so their failures no longer count.
 */
    private volatile boolean ending;

    private Night(Path directory, int network, long seed) {
        this.directory = directory;
        this.seed = seed;
        this.plan = new Plan(seed);
        this.turtles = new Turtles(directory, network);
        this.clients = new Clients(turtles, seed);
        var backup = new Backup(turtles, clients, directory);
        this.operator = new Operator(turtles, backup, tally, new Random(seed));
    }

    /**
 * Exits with 1 if a guarantee was violated.
 * @param args a dedicated directory, a network number, minutes, and the seed
 */
    public static void main(String[] args) throws Exception {
        var night = new Night(Path.of(args[0]), Integer.parseInt(args[1]), Long.parseLong(args[3]));
        System.exit(night.run(Integer.parseInt(args[2])) ? 0 : 1);
    }

    private boolean run(int minutes) throws Exception {
        Runtime.getRuntime().addShutdownHook(new Thread(this::end, "end"));
        System.out.printf("seed %d, %d minutes%n", seed, minutes);
        turtles.found(Plan.FEWEST);
        try (var reign = new Reign(turtles)) {
            boolean kept = isKept(minutes);
            if (!ending) {
                new Table(tally, clients, reign, turtles).print();
            }
            return kept;
        }
    }

    /**
 * Whether all guarantees held for this long.
 */
    private boolean isKept(int minutes) throws InterruptedException {
        long until = System.nanoTime() + TimeUnit.MINUTES.toNanos(minutes);
        try {
            turtles.raise();
            clients.letGo();
            while (System.nanoTime() - until < 0) {
                round();
            }
            if (minutes >= WHOLE_MINUTES) {
                playTheRest(until + TimeUnit.MINUTES.toNanos(MOST_MORE_MINUTES));
            }
            return true;
        } catch (Conviction e) {
            tell(e.getMessage());
        } catch (StatusRuntimeException | IOException e) {
            tell("a call to a member failed: " + e);
        }
        return false;
    }

    /**
 * Continues until every fault has had an effect, which gives a slow machine more time.
 */
    private void playTheRest(long until) throws Conviction, IOException, InterruptedException {
        while (!tally.missing().isEmpty()) {
            if (System.nanoTime() - until > 0) {
                throw new Conviction("never happened: " + String.join(", ", tally.missing()));
            }
            round();
        }
    }

    private void round() throws Conviction, IOException, InterruptedException {
        tally.count(Tally.Done.ROUNDS);
        diary.begin();
        for (var step : plan.next()) {
            TimeUnit.MILLISECONDS.sleep(step.afterMillis());
            diary.tries(step.deed());
            diary.did(operator.perform(step.deed()));
        }
        turtles.raise();
        clients.hold();
        var common = Differences.common(turtles.all());
        clients.judge(common);
        clients.letGo();
        System.out.printf(
                "%s; all equal at revision %d%n", diary.rounds().getLast(), common.revision());
    }

    private void tell(String promise) {
        if (ending) {
            return;
        }
        var lines = new ArrayList<>(List.of("", "Failed:", promise));
        lines.addAll(List.of("", "What was done last (seed " + seed + "):"));
        lines.addAll(diary.rounds());
        lines.addAll(List.of("", "Data and logs of all members are kept in " + directory));
        lines.forEach(System.out::println);
    }

    private void end() {
        ending = true;
        try {
            clients.close();
            turtles.close();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}

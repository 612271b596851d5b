package turtlelab.labctl.teach.incident.scenario;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import turtlelab.common.base.InParallel;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.fault.MachineReset;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.action.DownAction;
import turtlelab.labctl.lab.action.RestoreAction;
import turtlelab.labctl.render.ProgressReporter;
import turtlelab.labctl.teach.canary.PriceCache;
import turtlelab.labctl.teach.canary.ShopStore;

/**
 * The {@code yesterday} scenario: a cluster is restored from an old snapshot while a client has
 * seen later revisions.
 */
final class StaleRestoreScenario implements IncidentScenario {
    /** The canary needs over eight minutes, longer than the par time, to reach this revision. */
    private static final int TARGET_REVISION = 1_000;

    private static final int WRITERS = 10;

    @Override
    public IncidentContext setUp(ScenarioSetup scenarioSetup) throws InterruptedException {
        var snapshot = scenarioSetup.shopDir().resolve("yesterday.db");
        var lab = scenarioSetup.plan(it -> it);
        if (lab.driver() instanceof MachineDriver) {
            writeHistory(scenarioSetup, scenarioSetup.create(lab), snapshot);
            new MachineReset(lab, ProgressReporter.silent()).run();
        } else {
            var before = scenarioSetup.create(scenarioSetup.plan(it -> it.withNodes(1)));
            writeHistory(scenarioSetup, before, snapshot);
            new DownAction(before, ProgressReporter.silent(), ScenarioSetup.TIMEOUT).run();
        }
        new RestoreAction(lab, ProgressReporter.silent()).from(snapshot, 0);
        var nodes = scenarioSetup.create(lab).lab().nodes();
        var context =
                new IncidentContext(
                        lab, scenarioSetup.shopDir(), nodes.getFirst(), nodes.getLast());
        scenarioSetup.await(
                "a price", () -> context.store(context.node()).put(ShopStore.PRICE, "15"));
        return context;
    }

    /** Writes the history before and after the snapshot; one node is enough for that. */
    private static void writeHistory(ScenarioSetup scenarioSetup, LiveLab lab, Path snapshot)
            throws InterruptedException {
        var node = lab.lab().nodes().getFirst();
        var store = new ShopStore(lab.client(node));
        scenarioSetup.await("a price", () -> store.put(ShopStore.PRICE, "10"));
        scenarioSetup.placeOrders(lab, node, 4);
        scenarioSetup.run(
                "ctl", "--endpoints", lab.endpoint(node), "snapshot", "save", snapshot.toString());
        scenarioSetup.placeOrders(lab, node, 2);
        scenarioSetup.await("a day's writes", () -> advanceRevision(store));
        scenarioSetup.await("a price", () -> store.put(ShopStore.PRICE, "12"));
        scenarioSetup.await(
                "the shop's cache", () -> new PriceCache(scenarioSetup.shopDir()).fill(store, 0));
    }

    private static boolean advanceRevision(ShopStore store) throws InterruptedException {
        long missing = missingRevisions(store);
        InParallel.forEach(
                IntStream.range(0, WRITERS).boxed().toList(),
                writer -> {
                    long left = Math.ceilDiv(missing, WRITERS);
                    while (left > 0 && store.put("shop/visitors/" + writer, Long.toString(left))) {
                        left--;
                    }
                });
        return missingRevisions(store) <= 0;
    }

    private static long missingRevisions(ShopStore store) {
        return TARGET_REVISION
                - store.read(ShopStore.PRICE).map(ShopStore.ReadResult::revision).orElse(0L);
    }

    @Override
    public boolean losesOrders() {
        return true;
    }

    @Override
    public boolean hasSymptoms(IncidentContext context) {
        return isStale(context) && context.replayCommands(context.node()).count() == 2;
    }

    @Override
    public Optional<String> unrepaired(IncidentContext context) {
        return IncidentContext.problemIf(
                isStale(context),
                "Writes are acknowledged, but the shop does not follow the price.");
    }

    @Override
    public List<String> solution(IncidentContext context) {
        var restart = Stream.of("ctl put %s now".formatted(ShopStore.RESTART));
        return Stream.concat(restart, context.replayCommands(context.node())).toList();
    }

    private static boolean isStale(IncidentContext context) {
        var cached = new PriceCache(context.shopDir()).state();
        var stored = context.store(context.node()).read(ShopStore.PRICE);
        return cached.isPresent()
                && stored.isPresent()
                && (cached.get().revision() > stored.get().revision()
                        || !cached.get().price().equals(stored.get().value()));
    }
}

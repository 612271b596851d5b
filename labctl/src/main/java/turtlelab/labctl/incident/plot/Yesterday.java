package turtlelab.labctl.incident.plot;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import turtlelab.join.base.InParallel;
import turtlelab.labctl.incident.shop.Cache;
import turtlelab.labctl.incident.shop.Store;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.action.Down;
import turtlelab.labctl.lab.action.Restore;
import turtlelab.labctl.render.Progress;

/**
 * The {@code yesterday} scenario: a cluster is restored from an old snapshot while a client has seen later revisions.
 */
final class Yesterday implements Plot {
    /**
 * The canary needs over eight minutes, longer than the par time, to reach this revision.
 */
    private static final int REVISIONS_OF_TODAY = 1_000;

    private static final int WRITERS = 10;

    @Override
    public Scene stage(Stage stage) throws InterruptedException {
        var snapshot = stage.books().resolve("yesterday.db");
        var before = stage.raise(stage.plan(lab -> lab.withNodes(1)));
        live(stage, before, snapshot);
        new Down(before, Progress.silent(), Stage.LIMIT).run();
        var lab = stage.plan(it -> it);
        new Restore(lab, Progress.silent()).from(snapshot);
        var nodes = stage.raise(lab).lab().nodes();
        var scene = new Scene(lab, stage.books(), nodes.getFirst(), nodes.getLast());
        stage.await("a price", () -> scene.store(scene.node()).put(Store.PRICE, "15"));
        return scene;
    }

    /**
 * Writes the history before and after the snapshot; one node is enough for that.
 */
    private static void live(Stage stage, LiveLab lab, Path snapshot) throws InterruptedException {
        var node = lab.lab().nodes().getFirst();
        var store = new Store(lab.client(node));
        stage.await("a price", () -> store.put(Store.PRICE, "10"));
        stage.order(lab, node, 4);
        stage.run("ctl", "snapshot", "save", snapshot.toString());
        stage.order(lab, node, 2);
        stage.await("a day's writes", () -> hasBeenBusy(store));
        stage.await("a price", () -> store.put(Store.PRICE, "12"));
        stage.await("the shop's cache", () -> new Cache(stage.books()).fill(store, 0));
    }

    private static boolean hasBeenBusy(Store store) throws InterruptedException {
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

    private static long missingRevisions(Store store) {
        return REVISIONS_OF_TODAY - store.read(Store.PRICE).map(Store.Reading::revision).orElse(0L);
    }

    @Override
    public boolean losesOrders() {
        return true;
    }

    @Override
    public boolean shows(Scene scene) {
        return isStale(scene) && scene.reorders(scene.node()).count() == 2;
    }

    @Override
    public Optional<String> unrepaired(Scene scene) {
        return Scene.objection(
                isStale(scene), "Writes are acknowledged, but the shop does not follow the price.");
    }

    @Override
    public List<String> solution(Scene scene) {
        var restart = Stream.of("ctl put %s now".formatted(Store.RESTART));
        return Stream.concat(restart, scene.reorders(scene.node())).toList();
    }

    private static boolean isStale(Scene scene) {
        var memory = new Cache(scene.books()).memory();
        var truth = scene.store(scene.node()).read(Store.PRICE);
        return memory.isPresent()
                && truth.isPresent()
                && (memory.get().revision() > truth.get().revision()
                        || !memory.get().price().equals(truth.get().value()));
    }
}

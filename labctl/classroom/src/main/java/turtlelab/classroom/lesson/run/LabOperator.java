package turtlelab.classroom.lesson.run;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import turtlelab.classroom.incident.canary.OrderLog;
import turtlelab.classroom.incident.canary.PriceCache;
import turtlelab.classroom.incident.canary.ShopStore;
import turtlelab.classroom.lesson.LabOperation;
import turtlelab.classroom.lesson.LessonLine;
import turtlelab.classroom.store.IncidentStore;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.InParallel;
import turtlelab.common.client.NodeStatus;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.provider.LabProvider;

/** An executor of an exercise's {@link LabOperation}s on a running lab. */
record LabOperator(LiveLab lab) {
    private static final int FILL_BYTES = 200_000;
    private static final int MAX_FILL_WRITES = 500;
    private static final int WRITERS = 10;

    /** Returns why the operation failed, if it did. */
    Optional<String> apply(LessonLine.Operation operation) throws InterruptedException {
        var subject = operation.subject();
        boolean isDone = switch (operation.kind()) {
            case FILL -> fill(subject);
            case OVERWRITE -> overwrite(subject, operation.times());
            case PLACE_ORDERS -> placeOrders(subject, operation.times());
            case CACHE_PRICE -> retry(() -> new PriceCache(shopDir()).fill(shop(subject), 0));
            default -> {
                change(operation.kind(), lab.spec().node(subject));
                yield true;
            }
        };
        if (isDone) {
            return Optional.empty();
        }
        return Optional.of(
                operation.kind() == LabOperation.FILL
                        ? "the quota is not reached: lower quota-backend-bytes under 'settings'"
                        : "the cluster does not serve '%s: %s'".formatted(operation.kind(), subject));
    }

    /** The commands that write the acknowledged orders which this node lacks. */
    List<LessonLine.Run> replayCommands(String node) {
        var url = lab.endpoint(lab.spec().node(node));
        var commands = new ArrayList<LessonLine.Run>();
        for (var order : shop(node).missing(new OrderLog(shopDir()).orders()).orElse(List.of())) {
            commands.add(new LessonLine.Run(
                    List.of("ctl", "--endpoints", url, "put", order.key(), order.value()), false, ""));
        }
        return commands;
    }

    private void change(LabOperation kind, NodeSpec node) throws InterruptedException {
        var operator = LabProvider.of(lab).node(node);
        switch (kind) {
            case LAUNCH -> operator.launch();
            case KILL -> operator.kill();
            case COPY_DISK -> operator.disk().copy();
            case ERASE_DISK -> operator.disk().erase();
            case RESTORE_DISK -> operator.disk().restoreCopy();
            default -> throw new IllegalArgumentException(kind + " changes no node");
        }
    }

    private boolean fill(String key) {
        var node = lab.client(lab.spec().nodes().getFirst());
        for (int i = 0; i < MAX_FILL_WRITES; i++) {
            if (node.status().toOptional().filter(NodeStatus::isFull).isPresent()) {
                return true;
            }
            var _ = node.put(key, "x".repeat(FILL_BYTES));
        }
        return false;
    }

    private boolean overwrite(String key, int times) throws InterruptedException {
        var node = lab.client(lab.spec().nodes().getFirst());
        var left = new AtomicInteger(times);
        var deadline = Deadline.in(LessonLineRunner.TIMEOUT, lab.time());
        while (left.get() > 0 && !deadline.isOver()) {
            InParallel.forEach(Collections.nCopies(WRITERS, node), client -> {
                while (left.get() > 0
                        && client.put(key, String.valueOf(times - left.get()))
                                .toOptional()
                                .isPresent()) {
                    left.decrementAndGet();
                }
            });
            lab.time().pause(LessonLineRunner.POLL_INTERVAL);
        }
        return left.get() <= 0;
    }

    private boolean placeOrders(String node, int count) throws InterruptedException {
        var log = new OrderLog(shopDir());
        for (int i = 0; i < count; i++) {
            if (!retry(() -> log.placeOrder(node, shop(node)))) {
                return false;
            }
        }
        return true;
    }

    private boolean retry(BooleanSupplier request) throws InterruptedException {
        return Deadline.in(LessonLineRunner.TIMEOUT, lab.time()).await(LessonLineRunner.POLL_INTERVAL, request);
    }

    private ShopStore shop(String node) {
        return new ShopStore(lab.client(lab.spec().node(node)));
    }

    private Path shopDir() {
        return new IncidentStore(lab.folder()).path();
    }
}

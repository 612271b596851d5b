package turtlelab.labctl.incident;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import turtlelab.classroom.incident.Account;
import turtlelab.classroom.incident.Outage;
import turtlelab.classroom.incident.Shift;
import turtlelab.classroom.incident.Step;
import turtlelab.join.base.Deadline;
import turtlelab.join.text.Printable;
import turtlelab.labctl.fault.Book;
import turtlelab.labctl.incident.plot.Plot;
import turtlelab.labctl.incident.plot.Scene;
import turtlelab.labctl.incident.plot.Verbs;
import turtlelab.labctl.incident.shop.Cache;
import turtlelab.labctl.incident.shop.Ledger;
import turtlelab.labctl.incident.shop.Order;
import turtlelab.labctl.incident.shop.Perch;
import turtlelab.labctl.lab.LiveLab;

/**
 * A session of an open incident, with the operations available to the learner.
 */
public final class Duty {
    /**
 * How long the canary runs and downtime is counted.
 */
    static final Duration LONGEST = Duration.ofHours(1);

    /**
 * The lifetime of a canary that is needed again after that.
 */
    private static final Duration ENCORE = Duration.ofMinutes(1);

    private static final Duration RECOVERY = Duration.ofSeconds(45);
    private static final Duration SECOND_LOOK = Duration.ofSeconds(2);
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final int MOST_STEPS = 1_000;

    /**
 * Attempts per solution command, which may run into an election.
 */
    private static final int TRIES = 2;

    private static final String GONE =
            "Service is not back: the incident's lab is gone, and the acknowledged writes with it.";

    private final Dossier dossier;
    private final Supplier<Optional<LiveLab>> lab;
    private Shift shift;

    private Duty(Dossier dossier, Supplier<Optional<LiveLab>> lab, Shift shift) {
        this.dossier = dossier;
        this.lab = lab;
        this.shift = shift;
    }

    /**
 * The session of the open incident, if any.
 * @param lab supplies the lab that currently exists
 */
    public static Optional<Duty> of(Dossier dossier, Supplier<Optional<LiveLab>> lab) {
        return dossier.open().map(it -> new Duty(dossier, lab, it));
    }

    /**
 * The current report.
 */
    public Account account() {
        long millis = Math.max(0, Book.now() - shift.began());
        var acknowledged = ledger().orders().stream().map(it -> it.at() - shift.began()).toList();
        var steps =
                dossier.commands().entries().stream()
                        .map(it -> new Step(it.at() - shift.began(), it.words(), it.exit()))
                        .filter(it -> it.at() >= 0 && !it.asksThePager())
                        .limit(MOST_STEPS)
                        .toList();
        var outages = Outage.between(acknowledged, Math.min(millis, LONGEST.toMillis()));
        return new Account(shift, millis, outages, steps, Account.State.OPEN, 0);
    }

    /**
 * The shop's view, as sentences. Restarts a dead canary in the incident's own lab.
 */
    public List<String> gauges() throws InterruptedException {
        if (dossier.isAtHome() && left().isPositive()) {
            wakeCanary();
        }
        var gauges = new ArrayList<String>();
        var orders = ledger().orders();
        if (!orders.isEmpty()) {
            var last = orders.getLast();
            gauges.add(
                    "The last order was acknowledged %d s ago, by %s, and took %d ms."
                            .formatted(
                                    (Book.now() - last.at()) / 1000, last.node(), last.millis()));
        }
        var cache = new Cache(dossier.path()).memory();
        var price = "The shop sells at %s, and has seen revision %d.";
        cache.ifPresent(it -> gauges.add(price.formatted(printable(it.price()), it.revision())));
        gauges.add("All acknowledged orders: " + ledger().file());
        return gauges;
    }

    private static String printable(String text) {
        return Printable.line(text.substring(0, Math.min(text.length(), 40)));
    }

    /**
 * Reveals the next hint, if any; returns all hints revealed so far.
 */
    public List<String> hint() {
        save(shift.hinted(Book.now()));
        return shift.hints();
    }

    /**
 * Closes the incident if it is repaired; otherwise returns a sentence that says why not.
 */
    public Optional<String> finish() throws InterruptedException {
        var found = examine(SECOND_LOOK);
        if (found.isPassed()) {
            dossier.close(account().ended(Account.State.REPAIRED, 0));
            return Optional.empty();
        }
        var sentence = found.sentence(ledger().file());
        long excusedUntil = Plot.of(shift.name()).losesOrders() ? shift.began() : 0;
        boolean isOwnLoss = found.lost().stream().anyMatch(it -> it.at() > excusedUntil);
        save(shift.with(isOwnLoss ? Shift.Kind.LOSS : Shift.Kind.TOO_EARLY, sentence, Book.now()));
        return Optional.of(sentence);
    }

    /**
 * Closes the incident in its current state. A repair that lost writes still counts as a repair.
 */
    public Account giveUp() throws InterruptedException {
        var found = examine(Duration.ZERO);
        var state = found.trouble().isEmpty() ? Account.State.REPAIRED : Account.State.GIVEN_UP;
        var account = account().ended(state, found.lost().size());
        dossier.close(account);
        return account;
    }

    /**
 * Runs the solution, which forfeits the points; returns what is still wrong afterwards.
 */
    public Optional<String> solve(Verbs verbs) throws InterruptedException {
        var scene = scene();
        if (scene.isPresent()) {
            save(shift.with(Shift.Kind.SOLUTION, "", Book.now()));
            wakeCanary();
            for (var line : Plot.of(shift.name()).solution(scene.get())) {
                var words = List.of(line.split(" ", -1));
                if (IntStream.range(0, TRIES).noneMatch(_ -> verbs.run(words) == 0)) {
                    return Optional.of("`labctl %s` has failed.".formatted(line));
                }
            }
        }
        var found = examine(scene.isPresent() ? RECOVERY : Duration.ZERO);
        return found.isPassed() ? Optional.empty() : Optional.of(found.sentence(ledger().file()));
    }

    /**
 * Repeats the check until it finds no problem or times out, since a repair takes a moment.
 */
    private Examination examine(Duration patience) throws InterruptedException {
        var scene = scene();
        if (scene.isEmpty()) {
            return Examination.failed(GONE);
        }
        wakeCanary();
        var time = scene.get().lab().time();
        var deadline = Deadline.in(patience, time);
        var plot = Plot.of(shift.name());
        var found = Examination.of(plot, scene.get());
        while (found.trouble().isPresent() && !deadline.isOver()) {
            time.pause(PAUSE);
            found = Examination.of(plot, scene.get());
        }
        return found;
    }

    private void wakeCanary() throws InterruptedException {
        var scene = scene();
        if (scene.isPresent()) {
            var life = left().compareTo(ENCORE) > 0 ? left() : ENCORE;
            new Perch(dossier.folder()).summon(dossier.path(), scene.get().other().name(), life);
        }
    }

    /**
 * True also for a lab restored from a snapshot of the incident's lab.
 */
    private static boolean hasShop(Scene scene) {
        return scene.store(scene.other()).count(Order.PREFIX).orElse(0L) > 0;
    }

    private Duration left() {
        return LONGEST.minusMillis(Book.now() - shift.began());
    }

    /** Nothing is written to another lab, or repaired there: it may be the user's own. */
    private Optional<Scene> scene() {
        return lab.get()
                .flatMap(it -> Scene.of(it, dossier.path(), shift.cast()))
                .filter(it -> dossier.isAtHome() || hasShop(it));
    }

    private Ledger ledger() {
        return new Ledger(dossier.path());
    }

    private void save(Shift changed) {
        shift = changed;
        dossier.save(changed);
    }
}

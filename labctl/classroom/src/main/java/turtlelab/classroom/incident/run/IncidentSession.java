package turtlelab.classroom.incident.run;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import turtlelab.classroom.incident.AttemptRecord;
import turtlelab.classroom.incident.IncidentAttempt;
import turtlelab.classroom.incident.IncidentStep;
import turtlelab.classroom.incident.Outage;
import turtlelab.classroom.incident.RepairVerdict;
import turtlelab.classroom.incident.ShopOrder;
import turtlelab.classroom.incident.canary.CanaryProcess;
import turtlelab.classroom.incident.canary.ChangeLog;
import turtlelab.classroom.incident.canary.OrderLog;
import turtlelab.classroom.incident.canary.PriceCache;
import turtlelab.classroom.incident.canary.ShopStore;
import turtlelab.classroom.lesson.run.ExerciseEnvironment;
import turtlelab.classroom.store.IncidentStore;
import turtlelab.common.base.Deadline;
import turtlelab.common.text.Printable;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.lab.LiveLab;

/** A session of an open incident, with the operations available to the participant. */
public final class IncidentSession {
    /** How long the canary runs and downtime is counted. */
    static final Duration MAX_DURATION = Duration.ofHours(1);

    /** The lifetime of a canary that is needed again after that. */
    private static final Duration MIN_CANARY_LIFETIME = Duration.ofMinutes(1);

    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(45);
    private static final Duration RECHECK_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration LAST_CHANGE_TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_STEPS = 1_000;

    private final IncidentStore store;
    private final ExerciseEnvironment host;
    private IncidentAttempt attempt;

    private IncidentSession(IncidentStore store, ExerciseEnvironment host, IncidentAttempt attempt) {
        this.store = store;
        this.host = host;
        this.attempt = attempt;
    }

    /** The session of the open incident, if any. */
    public static Optional<IncidentSession> of(ExerciseEnvironment host) {
        var store = new IncidentStore(host.folder());
        return store.open().map(it -> new IncidentSession(store, host, it));
    }

    /** The current report. */
    public AttemptRecord report() {
        return report(store, attempt);
    }

    /** The current report of an open attempt. Contacts no node. */
    static AttemptRecord report(IncidentStore store, IncidentAttempt attempt) {
        long millis = Math.max(0, FaultStore.now() - attempt.began());
        var acknowledged = new OrderLog(store.path())
                .orders().stream().map(it -> it.at() - attempt.began()).toList();
        var commands = store.commands().entries();
        var typed = commands.stream().map(it -> new IncidentStep(it.at() - attempt.began(), it.words(), it.exit()));
        var served = new ChangeLog(store.path())
                .besides(commands).stream()
                        .map(it -> IncidentStep.served(it.to() - attempt.began(), it.verb(), it.node()));
        var steps = Stream.concat(typed, served)
                .sorted(Comparator.comparingLong(IncidentStep::at))
                .filter(it -> it.at() >= 0 && !it.isMeta())
                .limit(MAX_STEPS)
                .toList();
        var outages = Outage.between(acknowledged, Math.min(millis, MAX_DURATION.toMillis()));
        return new AttemptRecord(attempt, millis, outages, steps, AttemptRecord.State.OPEN, 0);
    }

    /** The report once the canary has seen the participant's last change. */
    private AttemptRecord finalReport() throws InterruptedException {
        long now = FaultStore.now();
        var live = host.existingLab();
        if (live.isPresent() && new CanaryProcess(store.folder()).isRunning()) {
            var _ = Deadline.in(LAST_CHANGE_TIMEOUT, live.get().time())
                    .await(POLL_INTERVAL, () -> new ChangeLog(store.path()).isCompleteUntil(now));
        }
        return report();
    }

    /** The shop's view, as sentences. Restarts a dead canary in the incident's own lab. */
    public List<String> symptoms() throws InterruptedException {
        if (store.isOpenInThisLab() && remaining().isPositive()) {
            ensureCanary();
        }
        var symptoms = new ArrayList<String>();
        var orders = orderLog().orders();
        if (!orders.isEmpty()) {
            var last = orders.getLast();
            symptoms.add("The last order was acknowledged %d s ago, by %s, and took %d ms."
                    .formatted((FaultStore.now() - last.at()) / 1000, last.node(), last.millis()));
        }
        var cache = new PriceCache(store.path()).state();
        var price = "The shop sells at %s, and has seen revision %d.";
        cache.ifPresent(it -> symptoms.add(price.formatted(printable(it.price()), it.revision())));
        symptoms.add("All acknowledged orders: " + orderLog().file());
        return symptoms;
    }

    private static String printable(String text) {
        return Printable.line(text.substring(0, Math.min(text.length(), 40)));
    }

    /** Reveals the next hint, if any; returns all hints revealed so far. */
    public List<String> hint() {
        save(attempt.hinted(FaultStore.now()));
        return attempt.hints();
    }

    /** Closes the incident if it is repaired; otherwise returns a sentence that says why not. */
    public Optional<String> finish() throws InterruptedException {
        var found = checkRepair(RECHECK_TIMEOUT);
        if (found.isPassed()) {
            store.close(finalReport().ended(AttemptRecord.State.REPAIRED, 0));
            return Optional.empty();
        }
        var sentence = explain(found);
        // The lab may be gone, and the incident's definition cannot always be read without it.
        boolean incidentLosesOrders =
                !found.lost().isEmpty() && exercise().definition().losesOrders();
        save(attempt.with(found.remarkFor(attempt, incidentLosesOrders), sentence, FaultStore.now()));
        return Optional.of(sentence);
    }

    /**
     * Closes the incident in its current state. A repair that lost writes still counts as a repair.
     */
    public AttemptRecord giveUp() throws InterruptedException {
        var found = checkRepair(Duration.ZERO);
        var report =
                finalReport().ended(found.stateAfterGivingUp(), found.lost().size());
        store.close(report);
        return report;
    }

    /** Runs the solution, which forfeits the points; returns what is still wrong afterwards. */
    public Optional<String> solve(Consumer<String> output) throws InterruptedException {
        if (ownLab().isEmpty()) {
            return RepairVerdict.LAB_GONE.problem();
        }
        save(attempt.with(IncidentAttempt.Kind.SOLUTION, "", FaultStore.now()));
        ensureCanary();
        var failures = exercise().solve(output);
        var found = checkRepair(failures.isEmpty() ? RECOVERY_TIMEOUT : RECOVERY_TIMEOUT.dividedBy(6));
        return found.isPassed() ? Optional.empty() : Optional.of(explain(found));
    }

    private String explain(RepairVerdict verdict) {
        return verdict.explain(orderLog().file().toString());
    }

    /** Repeats the check until it finds no problem or times out, since a repair takes a moment. */
    private RepairVerdict checkRepair(Duration timeout) throws InterruptedException {
        var lab = ownLab();
        if (lab.isEmpty()) {
            return RepairVerdict.LAB_GONE;
        }
        ensureCanary();
        var deadline = Deadline.in(timeout, host.time());
        var exercise = exercise();
        var probe = new RepairProbe(lab.get(), orderLog());
        var found = probe.probe(exercise::findProblem);
        while (found.problem().isPresent() && !deadline.isOver()) {
            host.time().pause(POLL_INTERVAL);
            found = probe.probe(exercise::findProblem);
        }
        return found;
    }

    private void ensureCanary() throws InterruptedException {
        if (ownLab().isPresent()) {
            var lifetime = remaining().compareTo(MIN_CANARY_LIFETIME) > 0 ? remaining() : MIN_CANARY_LIFETIME;
            new CanaryProcess(store.folder())
                    .ensureRunning(store.path(), exercise().definition().canaryNode(), lifetime);
        }
    }

    /** True also for a lab restored from a snapshot of the incident's lab. */
    private static boolean hasShop(LiveLab lab) {
        return lab.spec().nodes().stream()
                .anyMatch(it ->
                        new ShopStore(lab.client(it)).count(ShopOrder.PREFIX).orElse(0L) > 0);
    }

    private Duration remaining() {
        return MAX_DURATION.minusMillis(FaultStore.now() - attempt.began());
    }

    /** Nothing is written to another lab, or repaired there: it may be the user's own. */
    private Optional<LiveLab> ownLab() {
        return host.existingLab().filter(it -> store.isOpenInThisLab() || hasShop(it));
    }

    private IncidentExercise exercise() {
        return IncidentExercise.resume(host, attempt);
    }

    private OrderLog orderLog() {
        return new OrderLog(store.path());
    }

    private void save(IncidentAttempt changed) {
        attempt = changed;
        store.save(changed);
    }
}

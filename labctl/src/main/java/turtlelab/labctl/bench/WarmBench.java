package turtlelab.labctl.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import turtlelab.labctl.bench.workload.BenchWorkload;
import turtlelab.labctl.bench.workload.FanOutWorkload;
import turtlelab.labctl.bench.workload.GrpcLoadLoop;
import turtlelab.labctl.bench.workload.KeepAliveWorkload;
import turtlelab.labctl.bench.workload.UnaryLoad;
import turtlelab.labctl.bench.workload.UnaryWorkload;
import turtlelab.labctl.bench.workload.V2Workload;
import turtlelab.labctl.lab.temporary.TemporaryLab;
import turtlelab.labctl.render.ProgressReporter;

/**
 * A benchmark that compares engines. Their labs run at the same time and are loaded alternately
 * (A-B-A-B), so that background noise affects both. Each workload first has an unmeasured {@link
 * BenchWarmUp}.
 */
public final class WarmBench {

    private static final Duration FILL_TIMEOUT = Duration.ofMinutes(10);
    private static final String FAILOVER = "failover gap";
    private static final String RESTART = "restart of all";
    private static final List<BenchWorkload> WORKLOADS = List.of(
            new UnaryWorkload(UnaryLoad.Put.of(1)),
            new UnaryWorkload(UnaryLoad.Put.of(64)),
            new UnaryWorkload(UnaryLoad.Put.of(512)),
            new UnaryWorkload(new UnaryLoad.Range(64, false)),
            new UnaryWorkload(new UnaryLoad.Range(64, true)),
            new UnaryWorkload(new UnaryLoad.Txn(64)),
            new UnaryWorkload(new UnaryLoad.Mixed(64)),
            new KeepAliveWorkload(64),
            new FanOutWorkload(1000, 1),
            new FanOutWorkload(1000, 100),
            new V2Workload(64, true),
            new V2Workload(64, false));

    private final Plan plan;
    private final ProgressReporter progress;
    private final List<BenchWorkload> workloads;
    private final BenchResults results = new BenchResults();

    public WarmBench(Plan plan, ProgressReporter progress) {
        this.plan = plan;
        this.progress = progress;
        this.workloads = new ArrayList<>(WORKLOADS);
        workloads.removeIf(workload -> !plan.includes(workload.name()));
    }

    /**
     * The benchmark settings.
     *
     * @param only substrings that select workloads by name; empty for all
     * @param rounds how often each workload runs on each engine
     * @param length the duration of each run
     * @param fill the number of distinct keys to put first, 0 for none
     * @param watches the number of idle watches whose memory to measure, 0 for none
     * @param heap the Java heap of each turtled
     * @param busy the number of competing CPU-bound processes
     */
    public record Plan(
            List<BenchEngine> engines,
            List<String> only,
            int rounds,
            Duration length,
            int fill,
            int watches,
            String heap,
            int busy,
            boolean tls) {

        public Plan {
            engines = List.copyOf(engines);
            only = List.copyOf(only);
        }

        /** Whether the measurement of this name is selected. */
        boolean includes(String name) {
            return only.isEmpty() || only.stream().anyMatch(name::contains);
        }
    }

    /** Creates the labs, measures, and removes the labs. */
    public BenchResults run() throws InterruptedException {
        var labs = new LinkedHashMap<BenchEngine, BenchLab>();
        var guard = TemporaryLab.closedAtCtrlC(progress);
        try (var _ = BackgroundCpuLoad.start(plan.busy())) {
            for (var engine : plan.engines()) {
                progress.note("starting three nodes of " + engine);
                labs.put(engine, BenchLab.create(engine, plan));
            }
            labs.values().forEach(this::skipMissingV2);
            measure(labs);
            return results;
        } finally {
            labs.values().forEach(BenchLab::close);
            guard.close();
        }
    }

    /** Without the API, every read would count as the quick response for a missing key. */
    private void skipMissingV2(BenchLab lab) {
        var reason = lab.live().engine().explainMissingV2();
        if (reason.isPresent() && workloads.removeIf(V2Workload.class::isInstance)) {
            progress.note("skipping the v2 workloads, since " + reason.get());
        }
    }

    private void measure(Map<BenchEngine, BenchLab> labs) throws InterruptedException {
        for (var lab : labs.entrySet()) {
            fill(lab.getKey(), lab.getValue());
        }
        for (int round = 1; round <= plan.rounds(); round++) {
            load(labs, round);
        }
        for (var lab : labs.entrySet()) {
            int elections = lab.getValue().elections();
            results.add(BenchLab.ELECTIONS, lab.getKey(), BenchResults.Unit.TIMES, elections);
        }
        for (int round = 1; round <= plan.rounds(); round++) { // last: a restarted node is cold
            for (var lab : labs.entrySet()) {
                measureMemoryAndRecovery(round, lab.getKey(), lab.getValue());
            }
        }
    }

    private void load(Map<BenchEngine, BenchLab> labs, int round) throws InterruptedException {
        for (var workload : workloads) {
            for (var lab : labs.entrySet()) {
                reportProgress(round, workload.name(), lab.getKey());
                var result = workload.run(lab.getValue().targets(), plan.length());
                results.add(workload.name(), lab.getKey(), result);
            }
        }
    }

    private void measureMemoryAndRecovery(int round, BenchEngine engine, BenchLab lab) throws InterruptedException {
        var memory = BenchResults.Unit.MEGABYTES;
        results.add("memory of a node", engine, memory, lab.residentBytes() / 1024.0 / 1024.0);
        if (plan.watches() > 0) {
            var name = "memory of %d idle watches".formatted(plan.watches());
            reportProgress(round, name, engine);
            results.add(name, engine, memory, new IdleWatchBench(lab).megabytes(plan.watches()));
        }
        var time = BenchResults.Unit.MILLISECONDS;
        if (plan.includes(FAILOVER)) {
            reportProgress(round, FAILOVER, engine);
            results.add(FAILOVER, engine, time, new FailoverBench(lab).gapMillis());
        }
        if (plan.includes(RESTART)) {
            reportProgress(round, RESTART, engine);
            results.add(RESTART, engine, time, new RestartBench(lab).millis());
        }
    }

    private void fill(BenchEngine engine, BenchLab lab) throws InterruptedException {
        var keys = new GrpcLoadLoop.Bound(FILL_TIMEOUT, UnaryLoad.KEYS);
        new UnaryWorkload(UnaryLoad.Put.of(512)).run(lab.targets(), keys);
        for (var workload : workloads) {
            progress.note("warming up %s: %s".formatted(engine, workload.name()));
            BenchWarmUp.run(workload, lab.targets());
        }
        if (plan.fill() > 0) {
            progress.note("putting %d keys into %s".formatted(plan.fill(), engine));
            var load = UnaryLoad.Put.filling(plan.fill());
            var bound = new GrpcLoadLoop.Bound(FILL_TIMEOUT, plan.fill());
            results.add("fill, 512 clients", engine, new UnaryWorkload(load).run(lab.targets(), bound));
        }
    }

    private void reportProgress(int round, String what, BenchEngine engine) {
        progress.note("round %d of %d: %s, %s".formatted(round, plan.rounds(), what, engine));
    }
}

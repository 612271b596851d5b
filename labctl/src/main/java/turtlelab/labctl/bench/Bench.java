package turtlelab.labctl.bench;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import turtlelab.labctl.bench.work.Asking;
import turtlelab.labctl.bench.work.ClosedLoop;
import turtlelab.labctl.bench.work.FanOut;
import turtlelab.labctl.bench.work.KeepAlive;
import turtlelab.labctl.bench.work.Load;
import turtlelab.labctl.bench.work.V2Keys;
import turtlelab.labctl.bench.work.Work;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.action.SpareLab;
import turtlelab.labctl.render.Progress;

/**
 * A benchmark that compares engines. Their labs run at the same time and are loaded alternately (A-B-A-B), so that background noise affects both. Each workload first has an unmeasured {@link WarmUp}.
 */
public final class Bench {

    private static final Duration FILLING = Duration.ofMinutes(10);
    private static final String FAILOVER = "failover gap";
    private static final String RESTART = "restart of all";
    private static final List<Work> WORKS =
            List.of(
                    new Asking(Load.Put.of(1)),
                    new Asking(Load.Put.of(64)),
                    new Asking(Load.Put.of(512)),
                    new Asking(new Load.Range(64, false)),
                    new Asking(new Load.Range(64, true)),
                    new Asking(new Load.Txn(64)),
                    new Asking(new Load.Mixed(64)),
                    new KeepAlive(64),
                    new FanOut(1000, 1),
                    new FanOut(1000, 100),
                    new V2Keys(64, true),
                    new V2Keys(64, false));

    private final Plan plan;
    private final Progress progress;
    private final List<Work> works;
    private final Results results = new Results();

    public Bench(Plan plan, Progress progress) {
        this.plan = plan;
        this.progress = progress;
        this.works = WORKS.stream().filter(work -> plan.wants(work.name())).toList();
    }

    /**
 * The benchmark settings.
 * @param only substrings that select workloads by name; empty for all
 * @param rounds how often each workload runs on each engine
 * @param length the duration of each run
 * @param fill the number of distinct keys to put first, 0 for none
 * @param watches the number of idle watches whose memory to measure, 0 for none
 * @param heap the Java heap of each turtled
 * @param busy the number of competing CPU-bound processes
 */
    public record Plan(
            List<Engine> engines,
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

        /**
 * Whether the measurement of this name is selected.
 */
        boolean wants(String name) {
            return only.isEmpty() || only.stream().anyMatch(name::contains);
        }
    }

    /**
 * Creates the labs, measures, and removes the labs.
 */
    public Results run() throws InterruptedException {
        var labs = new LinkedHashMap<Engine, BenchLab>();
        var guard = SpareLab.closedAtCtrlC(progress);
        try (var _ = BusyMachine.with(plan.busy())) {
            for (var engine : plan.engines()) {
                progress.note("starting three nodes of " + engine);
                labs.put(engine, BenchLab.raise(engine, plan));
            }
            measure(labs);
            return results;
        } finally {
            labs.values().forEach(BenchLab::close);
            guard.close();
        }
    }

    private void measure(Map<Engine, BenchLab> labs) throws InterruptedException {
        for (var lab : labs.entrySet()) {
            fill(lab.getKey(), lab.getValue());
        }
        for (int round = 1; round <= plan.rounds(); round++) {
            load(labs, round);
        }
        for (var lab : labs.entrySet()) {
            int elections = lab.getValue().elections();
            results.add(BenchLab.ELECTIONS, lab.getKey(), Results.Unit.TIMES, elections);
        }
        for (int round = 1; round <= plan.rounds(); round++) { // last: a restarted node is cold
            for (var lab : labs.entrySet()) {
                disturb(round, lab.getKey(), lab.getValue());
            }
        }
    }

    private void load(Map<Engine, BenchLab> labs, int round) throws InterruptedException {
        for (var work : works) {
            for (var lab : labs.entrySet()) {
                tell(round, work.name(), lab.getKey());
                var measured = work.run(lab.getValue().targets(), plan.length());
                results.add(work.name(), lab.getKey(), measured);
            }
        }
    }

    private void disturb(int round, Engine engine, BenchLab lab) throws InterruptedException {
        var figures = Results.Unit.MEGABYTES;
        results.add("memory of a node", engine, figures, lab.residentBytes() / 1024.0 / 1024.0);
        if (plan.watches() > 0) {
            var name = "memory of %d idle watches".formatted(plan.watches());
            tell(round, name, engine);
            results.add(name, engine, figures, new IdleWatches(lab).megabytes(plan.watches()));
        }
        var time = Results.Unit.MILLISECONDS;
        if (plan.wants(FAILOVER)) {
            tell(round, FAILOVER, engine);
            results.add(FAILOVER, engine, time, new Failover(lab).gapMillis());
        }
        if (plan.wants(RESTART)) {
            tell(round, RESTART, engine);
            results.add(RESTART, engine, time, new Restart(lab).millis());
        }
    }

    private void fill(Engine engine, BenchLab lab) throws InterruptedException {
        var keys = new ClosedLoop.Bound(FILLING, Load.KEYS);
        new Asking(Load.Put.of(512)).run(lab.targets(), keys);
        for (var work : works) {
            progress.note("warming up %s: %s".formatted(engine, work.name()));
            WarmUp.run(work, lab.targets());
        }
        if (plan.fill() > 0) {
            progress.note("putting %d keys into %s".formatted(plan.fill(), engine));
            var load = Load.Put.filling(plan.fill());
            var bound = new ClosedLoop.Bound(FILLING, plan.fill());
            results.add("fill, 512 clients", engine, new Asking(load).run(lab.targets(), bound));
        }
    }

    private void tell(int round, String what, Engine engine) {
        progress.note("round %d of %d: %s, %s".formatted(round, plan.rounds(), what, engine));
    }
}

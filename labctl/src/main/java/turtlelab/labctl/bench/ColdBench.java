package turtlelab.labctl.bench;

import java.util.List;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.temporary.TemporaryLab;
import turtlelab.labctl.render.ProgressReporter;

/**
 * A benchmark of a cluster's first minute, which is when a lab is used. Only one cluster runs at a
 * time, since a newly started one uses CPU even when idle.
 */
public final class ColdBench {
    private static final BenchResults.Unit MILLIS = BenchResults.Unit.MILLISECONDS;

    private final WarmBench.Plan plan;
    private final ProgressReporter progress;
    private final List<ColdSchedule> schedules;
    private final BenchResults results = new BenchResults();

    public ColdBench(WarmBench.Plan plan, ProgressReporter progress) {
        this.plan = plan;
        this.progress = progress;
        this.schedules = ColdSchedule.select(plan::includes);
        if (schedules.isEmpty()) {
            throw LabException.invalid("--only with --cold: use put, range, txn, or seconds such as 0-10");
        }
    }

    /** Creates and removes a fresh lab for each round, schedule and engine. */
    public BenchResults run() throws InterruptedException {
        try (var _ = TemporaryLab.closedAtCtrlC(progress)) {
            warmClients();
            try (var _ = BackgroundCpuLoad.start(plan.busy())) {
                for (int round = 1; round <= plan.rounds(); round++) {
                    round(round);
                }
            }
        }
        return results;
    }

    /** Otherwise labctl's own warm-up would count against the first engine. */
    private void warmClients() throws InterruptedException {
        var workloads = schedules.stream().flatMap(it -> it.phases().stream()).map(ColdSchedule.Phase::workload);
        try (var lab = BenchLab.create(plan.engines().getLast(), plan)) {
            for (var workload : workloads.distinct().toList()) {
                progress.note("warming up the clients: " + workload.name());
                BenchWarmUp.run(workload, lab.targets());
            }
        }
    }

    private void round(int round) throws InterruptedException {
        for (var schedule : schedules) {
            for (var engine : plan.engines()) {
                progress.note("round %d of %d: three fresh nodes of %s".formatted(round, plan.rounds(), engine));
                try (var lab = BenchLab.create(engine, plan)) {
                    measure(schedule, engine, lab);
                }
            }
        }
    }

    private void measure(ColdSchedule schedule, BenchEngine engine, BenchLab lab) throws InterruptedException {
        results.add("time to healthy", engine, MILLIS, lab.startMillis());
        results.add("CPU of a node's start", engine, MILLIS, lab.startCpuMillis());
        var targets = lab.targets();
        for (var phase : schedule.phases()) {
            progress.note("  " + phase.name());
            double before = lab.cpuMillis();
            var result = phase.workload().run(targets, phase.length());
            double requests = Math.max(1, result.perSecond() * (phase.to() - phase.from()));
            results.add(phase.name(), engine, result);
            var cost = "%d-%d s: CPU per 1000".formatted(phase.from(), phase.to());
            results.add(cost, engine, MILLIS, (lab.cpuMillis() - before) * 1000 / requests);
        }
        results.add(BenchLab.ELECTIONS, engine, BenchResults.Unit.TIMES, lab.elections());
    }
}

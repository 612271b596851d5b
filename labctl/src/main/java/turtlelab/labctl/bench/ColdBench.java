package turtlelab.labctl.bench;

import java.util.List;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.action.SpareLab;
import turtlelab.labctl.render.Progress;

/**
 * A benchmark of a cluster's first minute, which is when a lab is used. Only one cluster runs at a time, since a newly started one uses CPU even when idle.
 */
public final class ColdBench {
    private static final Results.Unit MILLIS = Results.Unit.MILLISECONDS;

    private final Bench.Plan plan;
    private final Progress progress;
    private final List<Course> courses;
    private final Results results = new Results();

    public ColdBench(Bench.Plan plan, Progress progress) {
        this.plan = plan;
        this.progress = progress;
        this.courses = Course.asFarAs(plan::wants);
        if (courses.isEmpty()) {
            throw new LabFailure(
                    LabFailure.Kind.CONFIGURATION,
                    "--only with --cold: use put, range, txn, or seconds such as 0-10");
        }
    }

    /**
 * Creates and removes a fresh lab for each round, schedule and engine.
 */
    public Results run() throws InterruptedException {
        try (var _ = SpareLab.closedAtCtrlC(progress)) {
            warmClients();
            try (var _ = BusyMachine.with(plan.busy())) {
                for (int round = 1; round <= plan.rounds(); round++) {
                    round(round);
                }
            }
        }
        return results;
    }

    /**
 * Otherwise labctl's own warm-up would count against the first engine.
 */
    private void warmClients() throws InterruptedException {
        var works = courses.stream().flatMap(it -> it.legs().stream()).map(Course.Leg::work);
        try (var lab = BenchLab.raise(plan.engines().getLast(), plan)) {
            for (var work : works.distinct().toList()) {
                progress.note("warming up the clients: " + work.name());
                WarmUp.run(work, lab.targets());
            }
        }
    }

    private void round(int round) throws InterruptedException {
        for (var course : courses) {
            for (var engine : plan.engines()) {
                progress.note(
                        "round %d of %d: three fresh nodes of %s"
                                .formatted(round, plan.rounds(), engine));
                try (var lab = BenchLab.raise(engine, plan)) {
                    play(course, engine, lab);
                }
            }
        }
    }

    private void play(Course course, Engine engine, BenchLab lab) throws InterruptedException {
        results.add("time to healthy", engine, MILLIS, lab.startMillis());
        results.add("CPU of a node's start", engine, MILLIS, lab.startCpuMillis());
        var targets = lab.targets();
        for (var leg : course.legs()) {
            progress.note("  " + leg.name());
            double before = lab.cpuMillis();
            var measured = leg.work().run(targets, leg.length());
            double requests = Math.max(1, measured.perSecond() * (leg.to() - leg.from()));
            results.add(leg.name(), engine, measured);
            var cost = "%d-%d s: CPU per 1000".formatted(leg.from(), leg.to());
            results.add(cost, engine, MILLIS, (lab.cpuMillis() - before) * 1000 / requests);
        }
        results.add(BenchLab.ELECTIONS, engine, Results.Unit.TIMES, lab.elections());
    }
}

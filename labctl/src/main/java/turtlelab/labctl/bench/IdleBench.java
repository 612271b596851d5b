package turtlelab.labctl.bench;

import java.time.Duration;
import java.util.ArrayList;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.RelayMode;
import turtlelab.labctl.lab.temporary.TemporaryLab;
import turtlelab.labctl.render.ProgressReporter;

/**
 * A benchmark of the CPU time that a lab uses in its first minute without any requests. turtled runs as in a default
 * lab, with the fault daemon, and etcd runs alone. The labs run at the same time.
 */
public record IdleBench(WarmBench.Plan plan, ProgressReporter progress) {
    private static final Duration LENGTH = Duration.ofMinutes(1);

    /** Creates and removes a fresh lab for each round and engine. */
    public BenchResults run() throws InterruptedException {
        var results = new BenchResults();
        try (var _ = TemporaryLab.closedAtCtrlC(progress);
                var _ = BackgroundCpuLoad.start(plan.busy())) {
            for (int round = 1; round <= plan.rounds(); round++) {
                progress.note("round %d of %d: an idle minute of %s".formatted(round, plan.rounds(), plan.engines()));
                measure(results);
            }
        }
        return results;
    }

    private void measure(BenchResults results) throws InterruptedException {
        record IdleLab(BenchEngine engine, BenchLab lab, double cpuAtStart, Deadline end) {}
        var labs = new ArrayList<IdleLab>();
        try {
            for (var engine : plan.engines()) {
                var relay = engine.engine().equals(Engine.TURTLED) ? RelayMode.PEERS : RelayMode.NONE;
                var lab = BenchLab.create(engine, plan, relay);
                labs.add(new IdleLab(engine, lab, lab.cpuMillis(), Deadline.in(LENGTH, Clock.SYSTEM)));
            }
            for (var it : labs) {
                Clock.SYSTEM.pause(it.end.left());
                results.add(
                        "CPU of the first idle minute",
                        it.engine,
                        BenchResults.Unit.MILLISECONDS,
                        it.lab.cpuMillis() - it.cpuAtStart);
            }
        } finally {
            labs.forEach(it -> it.lab.close());
        }
    }
}

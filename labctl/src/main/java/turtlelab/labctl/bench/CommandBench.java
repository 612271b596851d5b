package turtlelab.labctl.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import turtlelab.common.base.Json;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.ProgramLocator;
import turtlelab.labctl.lab.temporary.TemporaryLab;
import turtlelab.labctl.render.ProgressReporter;

/** A benchmark of the latency of labctl's commands, beside real etcdctl on the same lab. */
public final class CommandBench {
    private static final String PUT = "ctl put key value";
    private static final int STEP_NOT_DONE_EXIT = 7;

    private final WarmBench.Plan plan;
    private final ProgressReporter progress;
    private final Path labctl;
    private final Optional<Path> etcdctl;
    private final BenchResults results = new BenchResults();

    public CommandBench(WarmBench.Plan plan, ProgramLocator programs, ProgressReporter progress) {
        this.plan = plan;
        this.progress = progress;
        this.labctl = ProgramLocator.launchers()
                .orElseThrow(() -> LabException.invalid("--commands needs the launcher of a checkout or a package"))
                .resolve("labctl");
        this.etcdctl = programs.allOnPath("etcdctl")
                .filter(it -> !ProgramLocator.isBundled(it))
                .findFirst();
    }

    /** Creates a lab, times each command once per round, and removes the lab. */
    public BenchResults run() throws IOException {
        if (etcdctl.isEmpty()) {
            progress.note("etcd's etcdctl is not on the PATH, so only labctl is measured");
        }
        try (var _ = TemporaryLab.closedAtCtrlC(progress);
                var temporary = TemporaryLab.open(Engine.TURTLED, plan.heap(), BenchLab.NODES);
                var _ = BackgroundCpuLoad.start(plan.busy())) {
            var lab = temporary.live();
            var folder = lab.folder().path().resolveSibling("");
            Files.writeString(
                    folder.resolve(LabFile.NAME),
                    Json.write(Map.of("heap", plan.heap(), "nodes", lab.spec().nodes())));
            var timer = new CommandTimer(folder, System.getenv().keySet());
            progress.note("starting three nodes of turtled");
            untimed(timer, "up", PUT, "status");
            for (int round = 1; round <= plan.rounds(); round++) {
                progress.note("round %d of %d".formatted(round, plan.rounds()));
                measure(timer, lab);
            }
            measureLesson(timer);
        }
        return results;
    }

    private void measure(CommandTimer timer, LiveLab lab) {
        var endpoints = " --endpoints=" + lab.endpoints();
        add("ctl put", timer.millis(labctl, PUT, 0));
        addEtcdctl("ctl put", timer, "put key value" + endpoints);
        var put = timer.phases(labctl, PUT);
        long setUp = timer.phases(labctl, "ctl version").program(); // finds the lab, sends nothing
        add("ctl put: launcher", (double) put.launcher());
        add("ctl put: JVM start", (double) put.jvmStart());
        add("ctl put: set-up", (double) setUp);
        add("ctl put: connection", (double) Math.max(0, put.program() - setUp));
        add("status", timer.millis(labctl, "status", 0));
        addEtcdctl("status", timer, "endpoint status" + endpoints);
        add("fault list", timer.millis(labctl, "fault list", 0));
        add("fault add", timer.millis(labctl, "fault add latency leader 1ms", 0));
        add("fault heal", timer.millis(labctl, "fault heal --all", 0));
    }

    private void measureLesson(CommandTimer timer) {
        progress.note("starting the lesson first-cluster");
        untimed(timer, "lesson start first-cluster --replace", "start");
        for (int round = 1; round <= plan.rounds(); round++) {
            add("lesson check", timer.millis(labctl, "lesson check", STEP_NOT_DONE_EXIT));
        }
        untimed(timer, "lesson stop");
    }

    private void untimed(CommandTimer timer, String... commands) {
        for (var command : commands) {
            var _ = timer.millis(labctl, command, 0);
        }
    }

    private void add(String name, double millis) {
        results.add(name, "labctl", BenchResults.Unit.MILLISECONDS, millis);
    }

    private void addEtcdctl(String name, CommandTimer timer, String arguments) {
        etcdctl.map(it -> timer.millis(it, arguments, 0))
                .ifPresent(it -> results.add(name, "etcdctl", BenchResults.Unit.MILLISECONDS, it));
    }
}

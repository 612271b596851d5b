package turtlelab.labctl.cli;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.bench.BenchEngine;
import turtlelab.labctl.bench.BenchResults;
import turtlelab.labctl.bench.ColdBench;
import turtlelab.labctl.bench.CommandBench;
import turtlelab.labctl.bench.IdleBench;
import turtlelab.labctl.bench.WarmBench;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.JitSetting;
import turtlelab.labctl.lab.ProgramLocator;
import turtlelab.labctl.render.ExitCodes;
import turtlelab.labctl.render.ProgressReporter;

/** {@code labctl bench}. */
@Command(
        name = "bench",
        header = "Benchmark engines side by side in temporary labs.",
        description = "Starts three nodes of each engine in a temporary folder on unused loopback addresses,"
                + " runs the same clients against them in turn, kills leaders, restarts, prints medians and ratios,"
                + " and removes everything. Your lab is not touched, but stop it for accurate results.",
        footer = {
            "%nExamples:",
            "  labctl bench",
            "  labctl bench --commands --rounds 9",
            "  labctl bench --cold --busy 8",
            "  labctl bench --engines turtled --rounds 1 --seconds 2",
            "  labctl bench --only 'put, 1 client' --only failover",
            "  labctl bench --fill 1M --heap 512m --json"
        })
final class BenchCommand implements Callable<Integer> {

    private static final int MAX_BUSY = 64;

    /** A strong reference: an unreferenced logger loses its level. */
    private static final Logger GRPC = Logger.getLogger("io.grpc");

    @Option(
            names = "--engines",
            split = ",",
            paramLabel = "NAME",
            defaultValue = "turtled,etcd",
            description = "Engines to measure; ratios are to the last (default: ${DEFAULT-VALUE}).")
    private List<Engine> engines = List.of();

    @Option(
            names = "--jit",
            split = ",",
            paramLabel = "NAME",
            defaultValue = "c1,tiered",
            description = "JIT settings with which turtled is measured (default: ${DEFAULT-VALUE}).")
    private List<JitSetting> jits = List.of();

    @Option(
            names = "--only",
            paramLabel = "TEXT",
            description = "Run only benchmarks whose name contains this text, such as put, 'range, 64',"
                    + " failover or restart. May be repeated.")
    private List<String> only = List.of();

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "3",
            description = "How often each load runs (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "3",
            description = "How long each load runs, except with --cold, --idle and --commands"
                    + " (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(
            names = "--fill",
            paramLabel = "KEYS",
            defaultValue = "0",
            description = "Put this many keys first, such as 100000, 200k or 1M.")
    private String fill = "0";

    @Option(
            names = "--watches",
            paramLabel = "N",
            defaultValue = "0",
            description = "Measure the leader's memory with this many idle watches, such as 100000.")
    private int watches;

    @Option(
            names = "--heap",
            paramLabel = "SIZE",
            defaultValue = "256m",
            description = "Java heap of each turtled (default: ${DEFAULT-VALUE}).")
    private String heap = "";

    @Option(names = "--cold", description = "Measure the first minute of fresh clusters, and their CPU time.")
    private boolean cold;

    @Option(names = "--idle", description = "Measure the CPU time of fresh labs in a minute without requests.")
    private boolean idle;

    @Option(
            names = "--commands",
            description = "Measure how long ctl, status, fault and lesson check take, beside etcdctl.")
    private boolean commands;

    @Option(names = "--busy", paramLabel = "N", description = "Run this many CPU-bound processes meanwhile, up to 64.")
    private int busy;

    @Option(names = "--tls", description = "Use mutual TLS on all ports of all engines.")
    private boolean tls;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @ParentCommand
    private @Nullable Labctl labctl;

    @Override
    public Integer call() throws InterruptedException, IOException {
        if (labctl == null) {
            throw new IllegalStateException("used outside of a command line");
        }
        GRPC.setLevel(Level.WARNING);
        var session = labctl.session();
        var length = Duration.ofSeconds(seconds);
        var ownJit = JitSetting.ofLocalLab(session.environment());
        var measured = BenchEngine.list(engines, jits, ownJit);
        var plan = new WarmBench.Plan(measured, only, rounds, length, keys(fill), watches, heap, busy, tls);
        check(plan);
        session.requireFullSpeed();
        try (var progress = session.terminal().progress(session.streams())) {
            var results = run(plan, session.context().programLocator(), progress);
            var out = session.streams().out();
            if (json) {
                out.println(results.json());
            } else {
                results.table(session.terminal().width()).forEach(out::println);
                if (!commands && engines.contains(Engine.TURTLED)) {
                    progress.note(("\"turtled\" is TURTLED_JIT=%s, which `labctl up` gives you here."
                                    + " Installed services use tiered.")
                            .formatted(ownJit));
                }
            }
        }
        return ExitCodes.OK;
    }

    private BenchResults run(WarmBench.Plan plan, ProgramLocator programs, ProgressReporter progress)
            throws InterruptedException, IOException {
        if (commands) {
            return new CommandBench(plan, programs, progress).run();
        }
        if (idle) {
            return new IdleBench(plan, progress).run();
        }
        return cold ? new ColdBench(plan, progress).run() : new WarmBench(plan, progress).run();
    }

    private void check(WarmBench.Plan plan) {
        OptionValues.atLeast(1, "--rounds", rounds);
        OptionValues.atLeast(1, "--seconds", seconds);
        if (busy < 0 || busy > MAX_BUSY) {
            throw OptionValues.invalid("--busy %d: use 0 to %d".formatted(busy, MAX_BUSY));
        }
        boolean hasLoadOptions = cold || tls || !only.isEmpty() || plan.fill() > 0 || watches > 0;
        if (commands && (hasLoadOptions || !engines.contains(Engine.TURTLED))) {
            throw OptionValues.invalid("--commands measures a default lab of turtled:"
                    + " leave out --engines, --cold, --tls, --only, --fill and --watches");
        }
        if (idle && (commands || cold || !only.isEmpty() || plan.fill() > 0 || watches > 0)) {
            throw OptionValues.invalid(
                    "--idle sends no requests: leave out --commands, --cold, --only, --fill and --watches");
        }
        if (cold && (plan.fill() > 0 || watches > 0)) {
            throw OptionValues.invalid("--cold measures empty clusters: leave --fill and --watches out");
        }
    }

    private static int keys(String text) {
        var number = text.toLowerCase(Locale.ROOT).replace("k", "000").replace("m", "000000");
        if (!number.matches("[0-9]{1,9}")) {
            throw LabException.invalid("--fill %s: use a number of keys such as 100000, 200k or 1M".formatted(text));
        }
        return Integer.parseInt(number);
    }
}

package turtlelab.labctl.cli.test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import turtlelab.common.base.DebugLog;
import turtlelab.common.host.ProcessCommands;
import turtlelab.drivers.exec.CtrlCHandler;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.local.ExitWatchdog;
import turtlelab.labctl.cli.lifecycle.TemporaryLabOptions;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.debug.DebugOutput;
import turtlelab.labctl.lab.ProgramLocator;
import turtlelab.labctl.render.ExitCodes;
import turtlelab.labctl.scenario.FeatureRunner;
import turtlelab.labctl.scenario.TestPlan;

/** {@code labctl test}. */
@Command(
        name = "test",
        header = "Run Gherkin features against a cluster.",
        description = "Without an argument it runs the shipped health, member-add and failure features."
                + " Scenarios get a temporary lab like that of lab.yaml. A feature file can run commands,"
                + " so read it first. Exits with 7 if a scenario failed, and with 8 if all were skipped"
                + " or a --program could not be tested.",
        footer = {
            "%nExamples:",
            "  labctl test",
            "  labctl test --program './app --etcd $ETCDCTL_ENDPOINTS'",
            "  labctl test --init",
            "  labctl test --steps",
            "  labctl test billing.feature --engine etcd --tls",
            "  labctl test election.feature --repeat 10",
            "  labctl test --running           on the machines of `vagrant up`"
        })
public final class TestCommand implements Callable<Integer> {
    private static final int MAX_TIMEOUT_FACTOR = 99;
    private static final String STARTER = "starter.feature";

    @Mixin
    private final SelectionOptions selection = new SelectionOptions();

    @Mixin
    private final ProgramOptions programOptions = new ProgramOptions();

    @Mixin
    private final LabOptions options = new LabOptions();

    @Mixin
    private final TemporaryLabOptions temporary = new TemporaryLabOptions();

    @Spec
    private @Nullable CommandSpec spec;

    @Option(
            names = "--running",
            description = "Use the running lab."
                    + " Its data is kept and injected faults are healed; scenarios that would change more are skipped.")
    private boolean running;

    @Option(names = "--strict", description = "Fail if a scenario is skipped, or a process exits unexpectedly.")
    private boolean strict;

    @Option(
            names = "--fail-on-warning",
            description = "Treat warnings as failures, such as the warning that a step proves nothing.")
    private boolean failOnWarning;

    @Option(names = "--seed", paramLabel = "N", description = "Seed of the random faults (default: a new one).")
    private long seed = new SplittableRandom().nextInt(1_000_000);

    @Option(
            names = "--repeat",
            paramLabel = "N",
            description = "Run with N consecutive seeds, and stop at the first that fails.")
    private int repeat = 1;

    @Option(names = "--init", description = "Write starter.feature, and run nothing.")
    private boolean init;

    @Option(names = "--steps", description = "List the steps, and run nothing.")
    private boolean steps;

    @Option(
            names = "--dry-run",
            description = "Check the features, and start no lab. With --program, only learn and write the feature.")
    private boolean dryRun;

    @Option(
            names = "--report",
            paramLabel = "DIR",
            description = "Where index.html and junit.xml go (default: labctl-report).")
    private Path report = Path.of("labctl-report");

    @Option(names = "--no-html", description = "Do not render the Serenity report.")
    private boolean noHtml;

    @Option(
            names = "--timeout-factor",
            paramLabel = "N",
            description = "Multiply all timeouts, for slow machines: 1 to 99.")
    private int timeoutFactor = 1;

    @Option(names = "--json", description = "Print the results as JSON.")
    private boolean json;

    @Override
    public Integer call() throws InterruptedException {
        try {
            return run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private int run() throws InterruptedException, IOException {
        if (init) {
            return writeStarter();
        }
        var plan = steps ? Optional.<TestPlan>empty() : Optional.of(plan());
        var runner = ServiceLoader.load(FeatureRunner.class).findFirst();
        if (runner.isEmpty()) {
            return runInTestRunner();
        }
        if (plan.isPresent()) {
            return runner.get().run(plan.get(), options.session());
        }
        runner.get()
                .listSteps(
                        selection.resolve(options.session().folder()),
                        json,
                        options.session().streams().out());
        return ExitCodes.OK;
    }

    private int writeStarter() throws IOException {
        try (var starter = TestCommand.class.getResourceAsStream(STARTER)) {
            Files.copy(
                    Objects.requireNonNull(starter), options.session().folder().resolve(STARTER));
        } catch (FileAlreadyExistsException _) {
            throw OptionValues.invalid(STARTER + " already exists: rename it first");
        }
        options.session()
                .streams()
                .out()
                .printf("Wrote %1$s. Run it with `labctl test --strict --fail-on-warning %1$s`.%n", STARTER);
        return ExitCodes.OK;
    }

    private TestPlan plan() {
        var folder = options.session().folder();
        var selected = selection.resolve(folder);
        var program = programOptions.resolve(selected);
        if (timeoutFactor < 1 || timeoutFactor > MAX_TIMEOUT_FACTOR) {
            throw OptionValues.invalid("--timeout-factor %d: use 1 to %d".formatted(timeoutFactor, MAX_TIMEOUT_FACTOR));
        }
        if (repeat < 1) {
            throw OptionValues.invalid("--repeat %d: use 1 or more".formatted(repeat));
        }
        var strictness = new TestPlan.Strictness(strict, failOnWarning);
        var seeds = new TestPlan.Seeds(seed, repeat);
        var output = new TestPlan.Output(folder.resolve(report).normalize(), !noHtml, json, dryRun);
        if (!running) {
            var template = temporary.template(options, Optional.empty());
            return new TestPlan(
                    selected,
                    template,
                    Optional.empty(),
                    temporary.relay(),
                    timeoutFactor,
                    strictness,
                    seeds,
                    output,
                    program);
        }
        if (temporary.isGiven()) {
            throw OptionValues.invalid(
                    "--running takes the lab as it is: leave out --tls, --set, --relay and --binary");
        }
        var lab = options.existing();
        lab.faultDaemon().requireFullSpeed("scenarios would time out");
        return new TestPlan(
                selected,
                lab.spec(),
                Optional.of(lab),
                temporary.relay(),
                timeoutFactor,
                strictness,
                seeds,
                output,
                program);
    }

    /** Repeats this command in the labctl that has a {@link FeatureRunner}. */
    private int runInTestRunner() throws IOException {
        if (System.getProperty("java.class.path", "").endsWith("turtlelab-test.jar")) { // it would call itself
            throw OptionValues.invalid("turtlelab-test.jar is damaged: build or install it again");
        }
        var launcher = ProgramLocator.testRunner()
                .orElseThrow(() -> OptionValues.invalid(
                        "`labctl test` needs the package turtlelab-test, which has Cucumber and Serenity: install it"));
        var args = new ArrayList<>(List.of(launcher.toString()));
        args.addAll(Objects.requireNonNull(spec)
                .root()
                .commandLine()
                .getParseResult()
                .originalArgs());
        var builder =
                new ProcessBuilder(args).directory(options.session().folder().toFile());
        builder.environment().putAll(options.session().environment());
        DebugLog.traceCommand(args);
        if (DebugLog.isOn()) {
            builder.environment().put(DebugOutput.VARIABLE, "1");
        }
        var child = builder.inheritIO().start();
        try (var _ = ExitWatchdog.start(ShellCommand.of(ProcessCommands.terminate(child.pid())));
                var _ = CtrlCHandler.interruptsThisThread(child::destroy)) {
            return child.onExit().join().exitValue(); // also after Ctrl-C, until it has cleaned up
        }
    }
}

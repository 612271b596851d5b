package turtlelab.classroom.lesson.run;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import turtlelab.classroom.lesson.LessonLine;
import turtlelab.classroom.lesson.LessonProgress;
import turtlelab.classroom.lesson.LessonSetup;
import turtlelab.classroom.lesson.check.LessonPlaceholders;
import turtlelab.classroom.lesson.observe.LabObserver;
import turtlelab.classroom.slowmotion.MoveLog;
import turtlelab.classroom.slowmotion.RuleSwitch;
import turtlelab.classroom.slowmotion.SlowMotionMessages;
import turtlelab.classroom.slowmotion.TimeController;
import turtlelab.classroom.store.IncidentStore;
import turtlelab.classroom.store.ProgressStore;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.InParallel;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.local.LocalDriver;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.lab.BootstrapConfig;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.ExerciseOptions;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.RelayMode;
import turtlelab.labctl.lab.SharedLoopback;
import turtlelab.labctl.lab.preflight.LabPreflight;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.render.ProgressReporter;
import turtlelab.labctl.setting.LabSettings;

/**
 * A builder of a lesson's start state. Its nodes are existing machines, or local processes whose
 * addresses, ports and heap come from the participant's lab file.
 */
public record LessonLabBuilder(ExerciseEnvironment host, LessonLineRunner runner, LessonProgress progress) {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration BOOTSTRAP_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration BOOTSTRAP_POLL = Duration.ofMillis(50);

    /** Slow machines need their own timeouts in an incident too. */
    private static final List<String> MACHINE_SETTINGS = List.of("election-timeout", "heartbeat-interval");

    /** Creates the start state; no node may have data. */
    public void build(LessonSetup lessonSetup) throws InterruptedException {
        removeUnusedProcesses(lessonSetup);
        new LessonServices(host.folder()).start(lessonSetup);
        runLines(lessonSetup.first());
        if (lessonSetup.size() > 0) {
            var lab = host.live(toSpec(lessonSetup));
            provision(lab, lessonSetup);
            start(lab, lessonSetup);
            putKeys(lab, lessonSetup.keys());
            if (lessonSetup.leader().isPresent()) {
                transferLeadership(lessonSetup.leader().get());
            }
        }
        runLines(lessonSetup.then());
        if (lessonSetup.ruleOff().isPresent()) {
            var lab = host.existingLab().orElseThrow(() -> failed("'rule-off' needs nodes"));
            new RuleSwitch(lab).turnOff(lessonSetup.ruleOff().get());
        }
        boolean isPaused = host.existingLab()
                .filter(it -> it.faultDaemon().pace() == ClockSpeed.HAND)
                .isPresent();
        if (lessonSetup.ruleOff().isPresent()
                || (isPaused && !runner.lesson().step(progress.step()).repeatsMoves())) {
            new MoveLog(host.folder().moves()).enable();
        }
    }

    /** A lab that was reset in place has left its processes, of which this setup may need fewer or none. */
    private void removeUnusedProcesses(LessonSetup setup) throws InterruptedException {
        var emptied = host.existingLab().filter(_ -> host.folder().isEmptied());
        if (emptied.isEmpty()) {
            return;
        }
        if (setup.size() == 0 || !setup.first().isEmpty() || toSpec(setup).engine() != Engine.TURTLED) {
            LabProvider.of(emptied.get()).destroy();
            return;
        }
        LabProvider.of(emptied.get()).retainStandbys(toSpec(setup).nodes());
    }

    /** Where it can, it decides the first election, so that every run has the same terms. */
    private void start(LiveLab lab, LessonSetup setup) throws InterruptedException {
        if (setup.ruleOff().isPresent()) {
            new RuleSwitch(lab).prepare();
        }
        var nodes = lab.spec().nodes().subList(0, setup.nodes());
        boolean hasClock = !runner.lesson().isIncident()
                && new SlowMotionMessages(lab).unsupportedReason().isEmpty();
        boolean hasQuorum = setup.nodes() > setup.size() / 2;
        Optional<String> leader = hasClock && hasQuorum ? setup.leader() : Optional.empty();
        if (hasClock) {
            lab.faultDaemon().startWithoutPauseLimit(leader.isPresent() ? ClockSpeed.HAND : ClockSpeed.FULL);
        }
        var provider = new LabProvider(lab, ProgressReporter.silent(), TIMEOUT);
        if (leader.isPresent()) {
            provider.start(nodes);
            new TimeController(lab).electFirst(leader.get(), LessonLineRunner.TIMEOUT);
        }
        if (!nodes.isEmpty()) {
            provider.start(nodes);
        }
        if (leader.isPresent() && setup.waiting().isEmpty()) {
            var _ = Deadline.in(BOOTSTRAP_TIMEOUT, host.time())
                    .await(BOOTSTRAP_POLL, () -> isBootstrapped(lab, leader.get()));
        }
    }

    /**
     * Whether the cluster has written its own entries, which would otherwise shift later indexes.
     */
    private static boolean isBootstrapped(LiveLab lab, String leader) {
        var report = new TimeController(lab).nodes().get(leader);
        return report != null
                && report.names().size() == lab.spec().nodes().size()
                && report.log().entries().stream().anyMatch(it -> it.kind().equals("version"));
    }

    private LabSpec toSpec(LessonSetup lessonSetup) {
        var described = host.described();
        var first = described.nodes().getFirst();
        var programs = runner.checker().programs(runner.lesson());
        var engine = programs.target().engineOf(lessonSetup);
        if (programs.target().onMachines()) {
            return host.machines()
                    .orElseThrow()
                    .spec()
                    .withEngine(engine)
                    .withSettings(settings(inheritedSettings(described.settings()), lessonSetup, engine))
                    .withTls(lessonSetup.tls());
        }
        var numbered = described
                .withDriver(LabFile.defaults().driver())
                .withEngine(engine)
                .withSettings(settings(LabSettings.NONE, lessonSetup, engine))
                .withTls(lessonSetup.tls())
                .withNodes(List.of(first.withName("turtle1")))
                .withNodes(lessonSetup.size());
        var lab = SharedLoopback.ofThisMachine().applyTo(numbered);
        if (engine != Engine.ETCD) {
            return lab;
        }
        return programs.etcd()
                .map(it -> lab.withBinary(lab.nodes(), it.toAbsolutePath().toString()))
                .orElse(lab);
    }

    private LabSettings settings(LabSettings base, LessonSetup setup, Engine engine) {
        var settings = base;
        if (engine == Engine.ETCD) {
            // The default differs by version. Lessons that ask for etcd were written for 3.4's.
            settings = settings.with("pre-vote", String.valueOf(!setup.needsEtcd()));
        }
        if (runner.lesson().gradesRequests()) {
            settings = settings.with("log-level", "debug");
        }
        for (var setting : setup.settings().entrySet()) {
            runner.commands().scope().checkSetting(setting.getKey(), setting.getValue());
            settings = settings.with(setting.getKey(), setting.getValue());
        }
        return settings;
    }

    /** The machines' own settings may include a longer election timeout. */
    private LabSettings inheritedSettings(LabSettings own) {
        if (!runner.lesson().isIncident()) {
            return own;
        }
        var settings = LabSettings.NONE;
        for (var flag : MACHINE_SETTINGS) {
            var value = own.written().get(flag);
            if (value != null) {
                settings = settings.with(flag, value);
            }
        }
        return settings;
    }

    private void provision(LiveLab lab, LessonSetup lessonSetup) throws InterruptedException {
        var nodes = lab.spec().nodes();
        new LabPreflight(lab).check(nodes);
        lab.prepare(host::showProgress);
        lab.folder().record(lab.spec());
        if (runner.lesson().isIncident()) {
            new IncidentStore(lab.folder()).markLab();
        } else {
            lab.folder().save(ProgressStore.OWNER_KEY, runner.lesson().name());
        }
        if (runner.lesson().hidesCauses()) {
            lab.folder().hideCauses();
        }
        if (!(lab.driver() instanceof MachineDriver)) {
            lab.folder().markShortLived();

            lab.faultDaemon().setRelayMode(RelayMode.valueOf(lessonSetup.relay().toUpperCase(Locale.ROOT)));
        }
        if (lab.driver() instanceof LocalDriver && lab.spec().engine() == Engine.TURTLED) {
            new ExerciseOptions(lab.folder()).enable(runner.lesson().crashDetection());
        }
        var history = runner.checker().store().history().read();
        var placeholders = runner.checker().names(runner.lesson(), LabObserver.outline(lab), history);
        var scope = runner.commands().scope();
        lessonSetup
                .waiting()
                .forEach(it -> it.forEach((flag, value) -> scope.checkSetting(flag, placeholders.expand(value))));
        var initial = nodes.stream()
                .filter(it -> flags(lessonSetup, nodes.indexOf(it)).isEmpty())
                .toList();
        InParallel.forEach(nodes, node -> {
            var bootstrap = initial.contains(node)
                    ? BootstrapConfig.newCluster(lab.spec().withNodes(initial), lab.driver())
                    : fromFlags(flags(lessonSetup, nodes.indexOf(node)), placeholders);
            LabProvider.of(lab).node(node).provision(bootstrap);
        });
    }

    private static Map<String, String> flags(LessonSetup lessonSetup, int index) {
        return index < lessonSetup.nodes() ? Map.of() : lessonSetup.waiting().get(index - lessonSetup.nodes());
    }

    private static BootstrapConfig fromFlags(Map<String, String> flags, LessonPlaceholders placeholders) {
        var variables = new HashMap<String, String>();
        flags.forEach((flag, value) ->
                variables.put("ETCD_" + flag.toUpperCase(Locale.ROOT).replace('-', '_'), placeholders.expand(value)));
        return BootstrapConfig.discovery(variables);
    }

    private void putKeys(LiveLab lab, Map<String, String> keys) throws InterruptedException {
        var client = lab.client(lab.spec().nodes().getFirst());
        for (var key : keys.entrySet()) {
            BooleanSupplier put =
                    () -> client.put(key.getKey(), key.getValue()).toOptional().isPresent();
            if (!Deadline.in(LessonLineRunner.TIMEOUT, host.time()).await(LessonLineRunner.POLL_INTERVAL, put)) {
                throw failed("the cluster does not accept the key " + key.getKey());
            }
        }
    }

    private void transferLeadership(String name) throws InterruptedException {
        var deadline = Deadline.in(LessonLineRunner.TIMEOUT, host.time());
        var state = runner.checker().observe(runner.lesson(), false);
        while (!state.leader().equals(name) || !state.node(name).orElseThrow().hasLeader()) {
            if (deadline.isOver()) {
                throw failed(name + " does not become the leader");
            }
            var leader = state.node(state.leader());
            var transferee = state.member(name);
            if (leader.isPresent() && transferee.isPresent()) {
                var at = leader.get().client();
                var _ = host.run(
                        List.of(
                                "ctl",
                                "--endpoints",
                                at,
                                "move-leader",
                                transferee.get().id()),
                        "");
            }
            host.time().pause(LessonLineRunner.POLL_INTERVAL);
            state = runner.checker().observe(runner.lesson(), false);
        }
    }

    private void runLines(List<LessonLine> lines) throws InterruptedException {
        for (var line : lines) {
            var problem = runner.execute(line, progress);
            if (problem.isPresent()) {
                throw failed(problem.get());
            }
        }
    }

    public LabException failed(String why) {
        var message = runner.lesson().isIncident()
                ? "the incident cannot be set up, since %s%nSee `labctl doctor`, and retry."
                : "the lesson's lab is not ready, since %s%n`labctl lesson retry` tries again.";
        return LabException.unavailable(message.formatted(why));
    }
}

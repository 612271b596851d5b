package turtlelab.features.abilities;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import net.serenitybdd.screenplay.Ability;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.HasTeardown;
import turtlelab.common.base.InParallel;
import turtlelab.common.host.ProcSockets;
import turtlelab.features.base.Waits;
import turtlelab.features.lab.ScenarioLabHolder;
import turtlelab.features.process.BackgroundProcess;
import turtlelab.features.process.OutputMarks;
import turtlelab.features.process.ProcessGroup;
import turtlelab.features.process.ProcessOutput;
import turtlelab.labctl.fault.ClientEndpoints;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fault.schedule.FaultScript;
import turtlelab.labctl.lab.Signal;
import turtlelab.labctl.provider.ClientVariables;
import turtlelab.labctl.timeline.FaultSpan;
import turtlelab.labctl.timeline.Timeline;

/**
 * The Screenplay ability to run programs beside the scenario, and to pause, stop and kill them. The scenario's thread
 * uses it; only {@link #markFault(Duration)} is also called by others.
 */
public final class RunProcesses implements Ability, HasTeardown, ProcessOutputs {
    /** A program that is missing is usually reported by then; else at the end of the scenario. */
    private static final Duration START_CHECK = Duration.ofMillis(200);

    private final ScenarioLabHolder holder;
    private final RunCommands commands;
    private final Map<String, BackgroundProcess> processes = new LinkedHashMap<>();
    /** The location of the step that first started each process. */
    private final Map<String, String> locations = new HashMap<>();
    /** The timeline's number of the fault that keeps each process paused or dead. */
    private final Map<String, Integer> outages = new HashMap<>();
    /** The location of the first step with a fault on each process's connections. */
    private final Map<String, String> linkFaults = new LinkedHashMap<>();

    private final List<String> unexpectedExits = new ArrayList<>();
    private Optional<Duration> lastFault = Optional.empty();
    private int lastFaultStep = -1;
    private int lastInjectingStep = -1;

    public RunProcesses(ScenarioLabHolder holder, RunCommands commands) {
        this.holder = holder;
        this.commands = commands;
    }

    public static RunProcesses as(Actor actor) {
        return actor.abilityTo(RunProcesses.class);
    }

    /** Starts a script in the background, with endpoints of its own. */
    public void start(String name, String script) {
        start(name, script, new OutputMarks(holder.timeline(), name));
    }

    /** Starts a process again that a fault script has ended. Steps still see its earlier output. */
    public void revive(String name) {
        start(name, named(name).script(), named(name).marks());
    }

    private void start(String name, String script, OutputMarks marks) {
        if (isProcess(name)) {
            if (named(name).isRunning()) {
                throw new IllegalStateException("%s is running already: use another name".formatted(name));
            }
            findUnexpectedExit(named(name)).ifPresent(unexpectedExits::add);
        }
        var live = holder.lab().live();
        var client = holder.lab().clients().nameOf(name, live);
        var endpoints = Waits.get(() -> new ClientEndpoints(live).open(client));
        holder.lab().clients().prepareStart(client, holder.lab());
        var shell = commands.prepare(script, Map.of(ClientVariables.ENDPOINTS, endpoints));
        endOutage(name);
        locations.putIfAbsent(name, holder.warnings().location());
        synchronized (this) {
            processes.put(name, new BackgroundProcess(name, client, shell, holder.timeline(), marks));
        }
        named(name).requireStarted(START_CHECK);
    }

    public void pause(String name) {
        ProcessGroup.skipWithoutSignals("pausing a process");
        beginOutage("pause", name, FaultSpan.Effect.PROCESS_PAUSE);
        named(name).group().signal(Signal.STOP);
    }

    public void resume(String name) {
        endOutage(name);
        named(name).group().signal(Signal.CONT);
    }

    /** Sends SIGTERM, and fails unless all its processes exit in time. */
    public void stop(String name) {
        ProcessGroup.skipWithoutSignals("stopping a process");
        beginOutage(FaultScript.STOP, name, FaultSpan.Effect.PROCESS_END);
        var group = expectExit(name);
        if (!group.terminate(BackgroundProcess.STOP_TIMEOUT)) {
            group.close();
            throw group.outputView().failure(describeSlowStop(name));
        }
    }

    public void kill(String name) {
        beginOutage("kill", name, FaultSpan.Effect.PROCESS_END);
        expectExit(name).close();
    }

    /** Kills the process if it runs, and starts its script again with empty output. */
    public void restart(String name) {
        killForRestart(name);
        start(name, named(name).script());
    }

    /** Kills the process, unless a fault has ended it already. */
    public void killForRestart(String name) {
        if (named(name).isRunning() || !outages.containsKey(name)) {
            kill(name);
        } else {
            markFault();
        }
    }

    private ProcessGroup expectExit(String name) {
        var process = named(name);
        if (process.isRunning()) {
            process.expectExit();
        }
        return process.group();
    }

    private void beginOutage(String verb, String name, FaultSpan.Effect effect) {
        markFault();
        endOutage(name);
        var fault = new FaultSpan(
                effect,
                verb + " " + name,
                verb + " " + named(name).client(),
                List.of(name),
                holder.timeline().now(),
                Optional.empty());
        outages.put(name, holder.timeline().addFault(fault));
    }

    private void endOutage(String name) {
        var number = outages.remove(name);
        if (number != null) {
            holder.timeline().endFault(number, holder.timeline().now());
        }
    }

    public boolean isProcess(String name) {
        return processes.containsKey(name);
    }

    /** The latest run of each process, in the order of their first starts. */
    public List<BackgroundProcess> all() {
        return List.copyOf(processes.values());
    }

    public BackgroundProcess named(String name) {
        var process = processes.get(name);
        if (process == null) {
            throw new IllegalStateException(
                    "no process %s was started; there are %s".formatted(name, processes.keySet()));
        }
        return process;
    }

    @Override
    public OutputMarks marksOf(String name) {
        return named(name).marks();
    }

    @Override
    public Timeline timeline() {
        return holder.timeline();
    }

    @Override
    public ProcessOutput outputOfRun(String name) {
        return named(name).group().outputView();
    }

    @Override
    public OptionalInt exitCodeOf(String name) {
        return named(name).group().await(Duration.ZERO);
    }

    @Override
    public Duration awaitOutput(Collection<String> names) {
        var now = holder.timeline().now();
        names.forEach(it -> named(it).awaitOutputUntil(now));
        return now;
    }

    /** Must precede each fault, for the steps about the output since then. Only the first fault of a step counts. */
    public void markFault() {
        if (lastInjectingStep != holder.warnings().stepNumber()) {
            lastInjectingStep = holder.warnings().stepNumber();
            awaitOutput(processes.keySet());
            moveMarks(holder.timeline().now());
        }
    }

    /** The same for a fault that began a moment ago. */
    public synchronized void markFault(Duration at) {
        if (lastFaultStep != holder.warnings().stepNumber()) {
            moveMarks(at);
        }
    }

    private synchronized void moveMarks(Duration at) {
        if (lastFault.isEmpty() || lastFault.get().compareTo(at) < 0) {
            boolean beginsSeries = !followsFault();
            processes.values().forEach(it -> it.marks().markFault(at, beginsSeries));
            lastFault = Optional.of(at);
            lastFaultStep = holder.warnings().stepNumber();
        }
    }

    @Override
    public synchronized boolean followsFault() {
        return holder.warnings().stepNumber() <= lastFaultStep + 1;
    }

    public synchronized Duration lastFault() {
        return lastFault.orElseThrow(() -> new IllegalStateException("this scenario has had no fault"));
    }

    @Override
    public ProcessOutput outputSinceFault(String name) {
        var _ = lastFault();
        return named(name).marks().sinceFault();
    }

    /** The exits that no step caused or checked, each with the location of the process's start. */
    public List<String> findUnexpectedExits() {
        var exits = new ArrayList<>(unexpectedExits);
        all().forEach(it -> findUnexpectedExit(it).ifPresent(exits::add));
        return exits;
    }

    private Optional<String> findUnexpectedExit(BackgroundProcess process) {
        return process.findUnexpectedExit().map(it -> locations.get(process.name()) + ": " + it);
    }

    /**
     * Fails if a process under a fault is connected to a node by another way than its endpoints.
     */
    public void requireNoBypass() {
        for (var process : all()) {
            if (!holder.lab().faultsOf(process.client()).isEmpty()) {
                linkFaults.putIfAbsent(process.name(), holder.warnings().location());
                requireNoBypass(process);
            }
        }
    }

    /** Must precede a fault. A client outage may be over when its injection returns, so it is checked beforehand. */
    public void prepareFault(FaultSpec fault) {
        if (fault.kind().isClientOutage()) {
            all().stream()
                    .filter(it -> fault.groups().getFirst().contains(it.client()))
                    .forEach(this::requireNoBypass);
        }
        markFault();
    }

    private void requireNoBypass(BackgroundProcess process) {
        findBypass(process).ifPresent(it -> {
            throw new AssertionError(("the fault misses the process %s, which is also connected to %s:"
                            + " make it use only ETCDCTL_ENDPOINTS,"
                            + " without syncing its endpoints from the member list")
                    .formatted(process.name(), it));
        });
    }

    /** The address of a node to which the process is connected by another way than its endpoints. */
    public Optional<String> findBypass(BackgroundProcess process) {
        var lab = holder.lab();
        var advertised = lab.turtles().stream()
                .map(new ClientEndpoints(lab.live())::upstream)
                .toList();
        return ProcSockets.connectedTo(advertised, process.group().pids()).stream()
                .findFirst()
                .map(it -> it.getHostString() + ":" + it.getPort());
    }

    /** Warns of faults on endpoints that carried nothing. Short connections escape {@link #requireNoBypass}. */
    public void reportUnusedEndpoints() {
        linkFaults.forEach((name, location) -> {
            if (!new ClientEndpoints(holder.lab().live()).wasUsed(named(name).client())) {
                var warning = "the fault had no effect, since the process " + name + " never used its endpoints:"
                        + " make it connect to the ETCDCTL_ENDPOINTS that it is given, and wait for that"
                        + " with `the process " + name + " prints \"...\" within 10 seconds`";
                holder.warnings().add(location, warning);
            }
        });
    }

    /** Reconnects the processes and sends them SIGTERM. Those that outlast their time are reported and killed. */
    public void terminateAll() throws InterruptedException {
        var running = all().stream().filter(BackgroundProcess::isRunning).toList();
        var descendants = running.stream()
                .flatMap(it -> it.group().pids().stream())
                .flatMap(it -> ProcessHandle.of(it).stream())
                .toList();
        try {
            var faults = running.stream()
                    .flatMap(it -> holder.lab().faultsOf(it.client()).stream())
                    .toList();
            if (!faults.isEmpty()) {
                holder.lab().heal(faults);
            }
            var ended = InParallel.map(running, it -> it.group().terminate(BackgroundProcess.STOP_TIMEOUT));
            for (int i = 0; i < running.size(); i++) {
                if (!ended.get(i)) {
                    var name = running.get(i).name();
                    var fix = ": if that is expected, end with `When the process %s is killed`".formatted(name);
                    holder.warnings().add(locations.getOrDefault(name, ""), describeSlowStop(name) + fix);
                }
            }
            tearDown();
            commands.reportSurvivors();
        } finally {
            descendants.forEach(ProcessHandle::destroyForcibly); // some may have left their group
        }
    }

    private static String describeSlowStop(String name) {
        return "the process %s was still running %d seconds after SIGTERM, and was killed"
                .formatted(name, BackgroundProcess.STOP_TIMEOUT.toSeconds());
    }

    @Override
    public void tearDown() {
        all().forEach(it -> it.group().close());
    }

    @Override
    public String toString() {
        return "run background processes";
    }
}

package turtlelab.features.tasks;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import turtlelab.common.base.Deadline;
import turtlelab.common.text.GoDuration;
import turtlelab.features.abilities.RunProcesses;
import turtlelab.features.base.Waits;
import turtlelab.features.lab.ScenarioLab;
import turtlelab.features.process.BackgroundProcess;
import turtlelab.labctl.fault.ClientEndpoints;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.fault.SupportedFaults;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fault.model.InvalidFaultException;
import turtlelab.labctl.fault.schedule.FaultScript;
import turtlelab.labctl.fault.schedule.ScriptRunner;
import turtlelab.labctl.fault.schedule.ScriptTarget;

/** The target of a scenario's fault script: the lab, and also the started processes, by their names as clients. */
public final class ScenarioScriptTarget implements ScriptTarget {
    private static final Set<FaultKind> SIGNALS = Set.of(FaultKind.KILL, FaultKind.RESTART, FaultKind.PAUSE);

    private final ScenarioLab lab;
    private final RunProcesses processes;
    private final Consumer<String> progress;
    private final List<Fault> injected = new ArrayList<>();
    /** The faults that the lab's fault file does not hold, by the name of their client or node. */
    private final Map<String, Outage> outages = new LinkedHashMap<>();

    private final OptionalOutageInjector optionalOutages;

    private record Outage(Deadline end, Waits.Blocking healing) {}

    /** Creates a target that announces each fault in one line. */
    public ScenarioScriptTarget(ScenarioLab lab, RunProcesses processes, Consumer<String> progress) {
        this.progress = progress;
        this.lab = lab;
        this.optionalOutages = new OptionalOutageInjector(lab, progress);
        this.processes = processes;
    }

    /** Runs a script to its end, and heals its faults. The scenario is skipped if the lab cannot take one of them. */
    public void run(FaultScript script) throws InterruptedException {
        script.check(this::check);
        var time = lab.live().time();
        new ScriptRunner(time, this, () -> {}).run(script, true, Deadline.in(ScriptRunner.UNLIMITED, time));
    }

    private void check(FaultSpec spec) {
        if (isSignal(spec)) {
            var known = new ArrayList<>(
                    processes.all().stream().map(BackgroundProcess::client).toList());
            if (isStop(spec)) {
                lab.turtles().forEach(it -> known.add(it.name()));
            }
            spec.groups().getFirst().forEach(it -> InvalidFaultException.oneOf("process", it, known));
        } else if (spec.isOptional()) {
            InvalidFaultException.oneOf(
                    "process", spec.groups().getFirst().getFirst(), new ClientEndpoints(lab.live()).names());
        } else {
            InjectFaults.skipUnlessPossible(lab, spec);
            new SupportedFaults(lab.live()).require(spec);
        }
    }

    private boolean isSignal(FaultSpec spec) {
        return isStop(spec)
                || (SIGNALS.contains(spec.kind())
                        && spec.groups().getFirst().stream()
                                .anyMatch(it -> lab.clients().findProcess(it).isPresent()));
    }

    private static boolean isStop(FaultSpec spec) {
        return spec.spelling().equals(FaultScript.STOP);
    }

    @Override
    public void inject(FaultSpec spec, boolean force) throws InterruptedException {
        healExpired();
        if (spec.isOptional() && !optionalOutages.applies(spec)) {
            return;
        }
        progress.accept(spec.describe()
                + spec.duration().map(it -> ", for " + GoDuration.text(it)).orElse(""));
        processes.prepareFault(spec);
        if (spec.isOptional()) {
            optionalOutages.inject(spec).ifPresent(injected::add);
            return;
        }
        if (!isSignal(spec)) {
            injected.add(lab.inject(spec));
            processes.requireNoBypass();
            return;
        }
        for (var target : spec.groups().getFirst()) {
            var end = Deadline.in(
                    spec.duration().orElse(ScriptRunner.UNLIMITED), lab.live().time());
            var process = lab.clients().findProcess(target);
            if (process.isPresent()) {
                signal(spec, process.get());
                outages.put(target, new Outage(end, () -> revive(process.get())));
            } else {
                var node = List.of(lab.live().spec().node(target));
                lab.stop(node);
                outages.put(target, new Outage(end, () -> lab.start(node)));
            }
        }
    }

    private void signal(FaultSpec spec, String process) {
        if (isStop(spec)) {
            processes.stop(process);
        } else if (spec.kind() == FaultKind.KILL) {
            processes.kill(process);
        } else if (spec.kind() == FaultKind.PAUSE) {
            processes.pause(process);
        } else {
            processes.killForRestart(process);
            processes.revive(process);
        }
    }

    private void revive(String name) {
        var process = processes.named(name);
        if (process.isRunning()) {
            processes.resume(name);
        } else {
            processes.revive(name);
        }
    }

    @Override
    public void healExpired() throws InterruptedException {
        endOutages(it -> it.end().isOver());
        var due =
                injected.stream().filter(it -> it.isExpiredAt(FaultStore.now())).toList();
        if (!due.isEmpty()) {
            injected.removeAll(due);
            lab.heal(due);
        }
    }

    @Override
    public void healOwn() throws InterruptedException {
        lab.heal(injected);
        injected.clear();
        endOutages(_ -> true);
    }

    private void endOutages(Predicate<Outage> which) throws InterruptedException {
        for (var outage : outages.values().stream().filter(which).toList()) {
            outages.values().remove(outage);
            outage.healing().run();
        }
    }
}

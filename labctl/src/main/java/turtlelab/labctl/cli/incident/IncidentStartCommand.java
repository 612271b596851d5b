package turtlelab.labctl.cli.incident;

import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.classroom.incident.run.IncidentEnvironment;
import turtlelab.classroom.incident.run.IncidentLauncher;
import turtlelab.classroom.lesson.run.LabReplacementGuard;
import turtlelab.classroom.store.IncidentStore;
import turtlelab.classroom.store.LessonTarget;
import turtlelab.classroom.store.ProgressStore;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.local.LocalDriver;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.cli.support.ToolOffer;
import turtlelab.labctl.dns.DnsRegistration;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.provider.LabFinder;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.render.ExitCodes;
import turtlelab.labctl.render.ProgressReporter;
import turtlelab.labctl.setting.LabSettings;

/** {@code labctl incident start}. */
@Command(
        name = "start",
        header = "Create a cluster with a hidden fault, and start the clock.",
        description = "The incident gets a new lab of three local processes: turtled, or real etcd with --engine etcd."
                + " An existing lab is removed, unless it holds keys of yours."
                + " Existing machines are kept and used, and --replace allows deleting their data.",
        footer = {
            "%nExamples:",
            "  labctl incident start molasses",
            "  labctl incident start no-space --engine etcd",
            "  labctl incident start amnesia --driver vagrant --replace",
            "  labctl incident start --random --replace",
            "  labctl incident start ./my-incident"
        })
final class IncidentStartCommand implements Callable<Integer> {
    private static final String INTERRUPT_HINT = "`labctl incident start --replace` begins again.";

    @Mixin
    private final LabOptions options = new LabOptions();

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "NAME",
            description = "A name from `labctl incident list`, a folder, or a pack.")
    private String name = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "WHICH",
            description = "The incident to start from the pack (default: a random one, whose name is hidden).")
    private @Nullable String member;

    @Option(names = "--random", description = "Pick one at random and hide its name (the default without NAME).")
    private boolean random;

    @Option(
            names = "--draw",
            paramLabel = "N",
            description = "Like --random, but everybody with this number gets the same incident.")
    private @Nullable Long draw;

    @Option(names = "--replace", description = "Delete the lab's data whatever it holds, and drop an open incident.")
    private boolean replace;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() throws InterruptedException {
        var console = new IncidentConsole(options, json);
        var all = name.isEmpty()
                ? console.finder().catalog(Optional.empty()).sources()
                : console.finder().select(name, Optional.ofNullable(member));
        var wanted = draw == null ? all : List.of(all.get(IncidentLauncher.draw(draw, all.size())));
        if (random && all.size() == 1) {
            throw OptionValues.invalid("name an incident or pass --random, not both");
        }
        var existing = LabFinder.findIn(
                IncidentEnvironment.sessionIn(options.workspace(), options.folder())); // whatever its engine is
        var planned = plan(existing);
        new ToolOffer(options.session()).requireEtcd(planned.spec());
        var host = IncidentEnvironment.of(options.workspace(), planned);
        var chance = new SecureRandom();
        var launcher =
                new IncidentLauncher(host, new LessonTarget(options.engineChoice(), hasMachines(planned)), chance);
        var possible =
                wanted.stream().filter(it -> launcher.obstacle(it).isEmpty()).toList();
        if (possible.isEmpty()) {
            throw LabException.refused(launcher.obstacle(wanted.getFirst()).orElseThrow());
        }
        try (var progress = options.session().progress(INTERRUPT_HINT)) {
            if (existing.isPresent() && !replace) {
                new LabReplacementGuard(existing.get()).requireExpendable();
            }
            planned.prepare(progress::note);
            new ProgressStore(options.folder()).dropNotice(); // the offer of this incident
            if (existing.isPresent()) {
                clear(existing.get(), host, progress);
            }
            progress.note("Creating the turtles and setting up the incident.");
            launcher.start(
                    console.finder().localize(possible.get(chance.nextInt(possible.size()))),
                    draw != null || all.size() > 1);
        }
        console.status();
        return ExitCodes.OK;
    }

    private static void clear(LiveLab lab, IncidentEnvironment host, ProgressReporter progress)
            throws InterruptedException {
        if (hasMachines(lab)) {
            progress.note("Deleting the data on the machines.");
            DnsRegistration.of(lab).ifPresent(it -> it.unpublish(lab, progress));
            LabProvider.of(lab, progress).resetMachines();
            return;
        }
        progress.note("Removing the existing lab.");
        new IncidentStore(lab.folder()).discard(); // its canary would reconnect to the new lab
        if (LabProvider.of(lab, progress).resetInPlace()) {
            return;
        }
        var down = host.run(List.of("down"), "");
        if (down.exit() != ExitCodes.OK) {
            throw LabException.unavailable(down.output().strip());
        }
    }

    /** The existing machines, or else local processes at the addresses of the lab's file. */
    private LiveLab plan(Optional<LiveLab> existing) {
        var engine = options.engineChoice();
        var machines = existing.filter(IncidentStartCommand::hasMachines);
        var driver = machines.map(it -> it.spec().driver()).orElse(LocalDriver.NAME);
        if (!options.requestedDriver().orElse(driver).equals(driver)) {
            throw LabException.refused(
                    machines.isPresent()
                            ? "this lab has machines: leave --driver out to use them, or add --seat 1"
                            : "an incident runs in local processes or on existing machines:"
                                    + " leave --driver out, or run `vagrant up` first");
        }
        if (machines.isPresent()) {
            return machines.get().withSpec(engine.applyTo(machines.get().spec()));
        }
        var described = existing.isPresent()
                ? options.described()
                : options.planned(Optional.empty()).spec();
        return LiveLab.on(
                engine.applyTo(described).withDriver(driver).withSettings(LabSettings.NONE), options.folder());
    }

    private static boolean hasMachines(LiveLab lab) {
        return lab.driver() instanceof MachineDriver;
    }
}

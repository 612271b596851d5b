package turtlelab.labctl.cli.incident;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.classroom.incident.IncidentCatalog;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.local.LocalDriver;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.cli.support.ExitCodes;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.dns.DnsRegistration;
import turtlelab.labctl.fault.MachineReset;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.teach.incident.IncidentLauncher;
import turtlelab.labctl.teach.incident.LabReplacementGuard;

/** {@code labctl incident start}. */
@Command(
        name = "start",
        header = "Create a cluster with a hidden fault, and start the clock.",
        description =
                "The incident gets a new lab of three local processes: turtled, or real etcd with"
                    + " --engine etcd. An existing lab is removed, unless it holds keys of yours."
                    + " Existing machines are kept and used, and --replace allows deleting their"
                    + " data.",
        footer = {
            "%nExamples:",
            "  labctl incident start molasses",
            "  labctl incident start no-space --engine etcd",
            "  labctl incident start amnesia --driver vagrant --replace",
            "  labctl incident start --random --replace"
        })
final class IncidentStartCommand implements Callable<Integer> {
    private static final String INTERRUPT_HINT = "`labctl incident start --replace` begins again.";

    @Mixin private final LabOptions options = new LabOptions();

    @Parameters(arity = "0..1", paramLabel = "NAME", description = "See `labctl incident list`.")
    private String name = "";

    @Option(
            names = "--random",
            description = "Pick one at random and hide its name (the default without NAME).")
    private boolean random;

    @Option(
            names = "--replace",
            description = "Delete the lab's data whatever it holds, and drop an open incident.")
    private boolean replace;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() throws InterruptedException {
        if (random && !name.isEmpty()) {
            throw OptionValues.invalid("name an incident or pass --random, not both");
        }
        var wanted = name.isEmpty() ? IncidentCatalog.all() : List.of(IncidentConsole.named(name));
        var chance = new SecureRandom();
        var transcript = new ByteArrayOutputStream();
        var labctl = ScopedLabctl.of(options, options.folder(), ScopedLabctl.into(transcript));
        var existing = LabOptions.findIn(labctl.session()); // whatever its engine is
        var launcher = new IncidentLauncher(plan(existing), labctl, chance);
        var possible = wanted.stream().filter(it -> launcher.obstacle(it).isEmpty()).toList();
        if (possible.isEmpty()) {
            throw LabException.refused(launcher.obstacle(wanted.getFirst()).orElseThrow());
        }
        try (var progress = options.session().progress(INTERRUPT_HINT)) {
            if (existing.isPresent()) {
                requireConsent(existing.get());
            }
            launcher.prepare(progress);
            if (existing.filter(IncidentStartCommand::hasMachines).isPresent()) {
                progress.note("Deleting the data on the machines.");
                DnsRegistration.of(existing.get())
                        .ifPresent(it -> it.unpublish(existing.get(), progress));
                new MachineReset(existing.get(), progress).run();
            } else if (existing.isPresent()) {
                progress.note("Removing the existing lab.");
                if (labctl.run(List.of("down")) != ExitCodes.OK) {
                    throw LabException.unavailable(transcript.toString(UTF_8).strip());
                }
            }
            launcher.start(possible.get(chance.nextInt(possible.size())), name.isEmpty(), progress);
        }
        new IncidentConsole(options, json).status();
        return ExitCodes.OK;
    }

    /** The existing machines, or else local processes at the addresses of the lab's file. */
    private LiveLab plan(Optional<LiveLab> existing) {
        var engine = options.requestedEngine().orElse(Engine.TURTLED);
        var machines = existing.filter(IncidentStartCommand::hasMachines);
        var driver = machines.map(it -> it.lab().driver()).orElse(LocalDriver.NAME);
        if (!options.requestedDriver().orElse(driver).equals(driver)) {
            throw LabException.refused(
                    machines.isPresent()
                            ? "this lab has machines: leave --driver out to use them, or add --seat"
                                    + " 1"
                            : "an incident runs in local processes or on existing machines: leave"
                                    + " --driver out, or run `vagrant up` first");
        }
        if (machines.isPresent()) {
            return machines.get().withLab(machines.get().lab().withEngine(engine));
        }
        var described =
                existing.isPresent()
                        ? options.described()
                        : options.planned(Optional.empty()).lab();
        return LiveLab.on(described.withDriver(driver).withEngine(engine), options.folder());
    }

    private static boolean hasMachines(LiveLab lab) {
        return lab.driver() instanceof MachineDriver;
    }

    private void requireConsent(LiveLab lab) throws InterruptedException {
        var reasonToKeep =
                replace ? Optional.<String>empty() : new LabReplacementGuard(lab).reasonToKeep();
        if (reasonToKeep.isPresent()) {
            throw LabException.refused(
                    reasonToKeep.get()
                            + (hasMachines(lab)
                                    ? ": pass --replace to delete the data of their cluster; the"
                                            + " machines stay"
                                    : ": pass --replace to take the lab down, with all its data"));
        }
    }
}

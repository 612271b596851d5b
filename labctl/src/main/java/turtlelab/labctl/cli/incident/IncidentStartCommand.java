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
import turtlelab.labctl.cli.support.ExitCodes;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.incident.IncidentLauncher;
import turtlelab.labctl.incident.LabReplacementGuard;

/** {@code labctl incident start}. */
@Command(
        name = "start",
        header = "Create a cluster with a hidden fault, and start the clock.",
        description =
                "The incident gets a new lab of three local turtled processes. An existing lab is"
                        + " removed, unless it holds keys of yours.",
        footer = {
            "%nExamples:",
            "  labctl incident start molasses",
            "  labctl incident start --random --replace"
        })
final class IncidentStartCommand implements Callable<Integer> {
    private static final String INTERRUPT_HINT = "`labctl down` removes what was created.";

    @Mixin private final LabOptions options = new LabOptions();

    @Parameters(arity = "0..1", paramLabel = "NAME", description = "See `labctl incident list`.")
    private String name = "";

    @Option(
            names = "--random",
            description = "Pick one at random and hide its name (the default without NAME).")
    private boolean random;

    @Option(
            names = "--replace",
            description = "Take the lab down whatever it holds, and drop an open incident.")
    private boolean replace;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() throws InterruptedException {
        if (random && !name.isEmpty()) {
            throw OptionValues.invalid("name an incident or pass --random, not both");
        }
        var chance = new SecureRandom();
        var all = IncidentCatalog.all();
        var incident =
                name.isEmpty() ? all.get(chance.nextInt(all.size())) : IncidentConsole.named(name);
        var transcript = new ByteArrayOutputStream();
        var labctl = ScopedLabctl.of(options, options.folder(), ScopedLabctl.into(transcript));
        try (var progress = options.session().progress(INTERRUPT_HINT)) {
            if (mustRemoveLab()) {
                progress.note("Removing the existing lab.");
                if (labctl.run(List.of("down")) != ExitCodes.OK) {
                    throw new LabException(
                            LabException.Kind.UNAVAILABLE, transcript.toString(UTF_8).strip());
                }
            }
            new IncidentLauncher(options.planned(Optional.empty()), labctl, chance)
                    .start(incident, name.isEmpty(), progress);
        }
        new IncidentConsole(options, json).status();
        return ExitCodes.OK;
    }

    private boolean mustRemoveLab() throws InterruptedException {
        var lab = options.find();
        var reasonToKeep =
                lab.isEmpty() || replace
                        ? Optional.<String>empty()
                        : new LabReplacementGuard(lab.get()).reasonToKeep();
        if (reasonToKeep.isPresent()) {
            throw new LabException(
                    LabException.Kind.REFUSED,
                    reasonToKeep.get()
                            + ": pass --replace to take the lab down, with all its data");
        }
        return lab.isPresent();
    }
}

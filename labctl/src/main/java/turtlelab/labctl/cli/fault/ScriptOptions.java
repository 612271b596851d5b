package turtlelab.labctl.cli.fault;

import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import turtlelab.labctl.cli.open.Given;
import turtlelab.labctl.cli.open.LabOptions;
import turtlelab.labctl.fault.Means;
import turtlelab.labctl.fault.kind.Kind;
import turtlelab.labctl.script.RandomScript;
import turtlelab.labctl.script.Script;
import turtlelab.labctl.script.Shelf;

/**
 * The options for loading and running a fault script.
 */
final class ScriptOptions {

    static final Duration USUAL_LENGTH = Duration.ofSeconds(60);

    @Option(
            names = "--for",
            paramLabel = "DURATION",
            description = "Stop after this long (default: when the script ends, else 60s).")
    private @Nullable String length;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Seed of the script `random` (default: a new one).")
    private long seed = new SplittableRandom().nextInt(1_000_000);

    @Option(names = "--force", description = "Allow faults that cause quorum loss.")
    private boolean force;

    boolean force() {
        return force;
    }

    /**
 * The time limit; empty to run the named script to its end.
 */
    Optional<Duration> length(String name) {
        if (length == null) {
            return Optional.of(USUAL_LENGTH)
                    .filter(_ -> name.isEmpty() || name.equals(RandomScript.NAME));
        }
        var given = Given.duration("--for", length);
        if (given.toSeconds() < 1 || given.compareTo(Duration.ofDays(1)) > 0) {
            throw Given.wrong("--for %s: use a time from 1s to 24h".formatted(length));
        }
        return Optional.of(given);
    }

    /**
 * Loads a script, and checks that the current lab supports it.
 */
    Script script(String name, LabOptions lab) {
        var means = new Means(lab.raised());
        if (name.equals("power-cut") && !means.allow(Kind.POWER_LOSS)) {
            lab.session()
                    .streams()
                    .err()
                    .println("Only turtled can drop unsynced writes: running kill-all instead.");
            return script("kill-all", lab);
        }
        var script =
                name.equals(RandomScript.NAME)
                        ? random(means).script()
                        : new Shelf(lab.session().folder()).script(name);
        script.checkFor(means);
        return script;
    }

    String text(String name, LabOptions lab) {
        return name.equals(RandomScript.NAME)
                ? random(new Means(lab.raised())).text()
                : new Shelf(lab.session().folder()).text(name);
    }

    private RandomScript random(Means means) {
        return new RandomScript(
                seed, length(RandomScript.NAME).orElseThrow(), it -> means.objection(it).isEmpty());
    }
}

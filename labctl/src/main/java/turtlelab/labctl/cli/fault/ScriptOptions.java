package turtlelab.labctl.cli.fault;

import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import turtlelab.common.quorum.Voters;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.fault.SupportedFaults;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.fault.schedule.FaultScript;
import turtlelab.labctl.fault.schedule.RandomScript;
import turtlelab.labctl.fault.schedule.ScriptCatalog;
import turtlelab.labctl.lab.status.ClusterProbe;

/** The options for loading and running a fault script. */
final class ScriptOptions {

    static final Duration DEFAULT_DURATION = Duration.ofSeconds(60);

    @Option(
            names = "--for",
            paramLabel = "DURATION",
            description = "Stop after this long (default: when the script ends, else 60s).")
    private @Nullable String length;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Seed of the script `random`, and of a check's requests (default: a new one).")
    private long seed = new SplittableRandom().nextInt(1_000_000);

    @Option(names = "--force", description = "Allow faults that cause quorum loss.")
    private boolean force;

    long seed() {
        return seed;
    }

    boolean force() {
        return force;
    }

    /** The time limit; empty to run the named script to its end. */
    Optional<Duration> length(String name) {
        boolean isEndless = name.isEmpty() || name.equals(RandomScript.NAME);
        return givenLength().or(() -> isEndless ? Optional.of(DEFAULT_DURATION) : Optional.empty());
    }

    /** The value of {@code --for}. */
    Optional<Duration> givenLength() {
        if (length == null) {
            return Optional.empty();
        }
        var given = OptionValues.duration("--for", length);
        if (given.toSeconds() < 1 || given.compareTo(Duration.ofDays(1)) > 0) {
            throw OptionValues.invalid("--for %s: use a time from 1s to 24h".formatted(length));
        }
        return Optional.of(given);
    }

    /** Loads a script, and checks that the current lab supports it. */
    FaultScript script(String name, LabOptions lab) throws InterruptedException {
        var supported = new SupportedFaults(lab.existing());
        if (name.equals("power-cut") && !supported.supports(FaultKind.POWER_LOSS)) {
            lab.session().streams().err().println("etcd can lose power only on machines: running kill-all instead.");
            return script("kill-all", lab);
        }
        var script = name.equals(RandomScript.NAME)
                ? random(supported).script()
                : new ScriptCatalog(lab.session().folder()).script(name);
        script.checkFor(supported);
        return script;
    }

    String text(String name, LabOptions lab) throws InterruptedException {
        if (name.equals(RandomScript.NAME)) {
            return random(new SupportedFaults(lab.existing())).text();
        }
        var catalog = new ScriptCatalog(lab.session().folder());
        var _ = catalog.script(name); // reports the mistakes that a run would
        return catalog.text(name);
    }

    private RandomScript random(SupportedFaults supported) throws InterruptedException {
        var voters = new ClusterProbe(supported.lab()).examine().voters();
        if (!voters.hasQuorum()) { // the script of a stopped lab can still be shown
            voters = Voters.of(supported.lab().spec().nodes().size(), 0);
        }
        return new RandomScript(seed, length(RandomScript.NAME).orElseThrow(), voters, supported::allowsAtRandom);
    }
}

package turtlelab.features.tasks;

import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import turtlelab.common.base.TestTimeouts;
import turtlelab.features.lab.ScenarioLab;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fault.outage.ClientProbe;
import turtlelab.labctl.fault.outage.OutageInjector;
import turtlelab.labctl.fault.outage.OutageNotMetException;
import turtlelab.labctl.fault.outage.OutageOptions;

/**
 * An injector for the client outages that are marked {@code if-possible}. A random schedule has all outages for each
 * process, so that it depends only on the seed. Those that a process cannot meet are left out here.
 */
final class OptionalOutageInjector {
    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(5);

    private final ScenarioLab lab;
    private final Consumer<String> progress;
    private final Set<String> awaited = new HashSet<>();

    OptionalOutageInjector(ScenarioLab lab, Consumer<String> progress) {
        this.lab = lab;
        this.progress = progress;
    }

    /** Whether the lab allows the outage, and the process uses what it is about. */
    boolean applies(FaultSpec outage) throws InterruptedException {
        var client = outage.groups().getFirst().getFirst();
        var probe = new ClientProbe(lab.live(), client);
        boolean isTls = lab.live().spec().tls();
        if (awaited.add(client)) { // it may just have been restarted
            var _ = probe.await(
                    OutageOptions.defaults().timeout(),
                    it -> isTls ? it.connections() > 0 : !it.lastNode().isEmpty());
        }
        return lab.allows(outage)
                && OutageInjector.concerns(outage.kind().outage().orElseThrow(), probe.read(), isTls);
    }

    Optional<Fault> inject(FaultSpec outage) throws InterruptedException {
        try {
            return Optional.of(lab.inject(outage, TIMEOUT));
        } catch (OutageNotMetException e) {
            var note = "left out, since " + e.reason();
            progress.accept(note);
            lab.timeline().add(outage.describe() + " is " + note);
            return Optional.empty();
        }
    }
}

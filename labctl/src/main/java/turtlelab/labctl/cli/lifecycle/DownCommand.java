package turtlelab.labctl.cli.lifecycle;

import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.classroom.store.IncidentStore;
import turtlelab.drivers.local.OrphanedNodes;
import turtlelab.labctl.cli.support.DurationConverter;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.dns.DnsRegistration;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl down}. */
@Command(
        name = "down",
        header = "Take the lab down: stop every node, remove its data and logs.",
        description = "Removes only what labctl created and recorded,"
                + " including DNS records and the remains of an interrupted `labctl up`."
                + " Nodes that do not exit in time are killed. Safe to repeat.",
        footer = {"%nExample:", "  labctl down"})
public final class DownCommand implements Callable<Integer> {

    private static final String INTERRUPT_HINT = "What is left stays recorded: `labctl down` continues.";
    private static final String STILL_OPEN = "An incident is still open: `labctl incident finish --give-up` ends it.";

    @Mixin
    private final LabOptions options = new LabOptions();

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            defaultValue = "10s",
            description = "Kill nodes that have not exited after this long (default: ${DEFAULT-VALUE}).")
    private Duration timeout = Duration.ZERO;

    @Override
    public Integer call() throws InterruptedException {
        var orphans = new OrphanedNodes(options.folder().path()).kill();
        orphans.forEach(it -> options.session().streams().err().println(it + ": killed, since its folder was deleted"));
        var lab = options.find();
        if (lab.isPresent()) {
            down(lab.get());
        } else if (orphans.isEmpty()) {
            options.finder().requireHost();
            options.session()
                    .streams()
                    .err()
                    .println("No lab exists: nothing to remove."
                            + options.finder().seatHint());
        }
        var incident = new IncidentStore(options.folder());
        if (incident.isOpen()) {
            options.session().streams().err().println(STILL_OPEN);
        } else {
            incident.discard();
        }
        return ExitCodes.OK;
    }

    private void down(LiveLab lab) throws InterruptedException {
        var session = options.session();
        try (var progress = session.progress(INTERRUPT_HINT)) {
            DnsRegistration.of(lab).ifPresent(it -> it.unpublish(lab, progress));
            new LabProvider(lab, progress, timeout).destroy();
        }
    }
}

package turtlelab.labctl.cli.lifecycle;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.classroom.slowmotion.RuleSwitch;
import turtlelab.classroom.slowmotion.SlowMotionMessages;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.cli.support.FaultPrinter;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.NodeArguments;
import turtlelab.labctl.cli.support.StatusPrinter;
import turtlelab.labctl.fault.FaultDiagnosis;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.kube.KubeControlPlane;
import turtlelab.labctl.lab.preflight.GuestCheck;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl status}. */
@Command(
        name = "status",
        header = "Show each member and node: role, indexes, health, process.",
        description = "Also shows the quorum, and the next step of a repair."
                + " Exits with 0 when all members are healthy and in one cluster, else with 5.",
        footer = {"%nExamples:", "  labctl status", "  labctl status --watch", "  labctl status --json"})
public final class StatusCommand implements Callable<Integer> {

    private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(1);
    private static final String CLEAR = "\033[H\033[2J";

    @Mixin
    private final LabOptions options = new LabOptions();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Option(names = "--watch", description = "Refresh every second, until Ctrl-C.")
    private boolean watch;

    @Parameters(arity = "0..*", paramLabel = "NODE", description = NodeArguments.HELP_OR_ALL)
    private List<String> names = List.of();

    @Override
    public Integer call() throws InterruptedException {
        var lab = options.existing();
        var nodes = new NodeArguments(lab, options.session()).selectOrAll(names);
        while (true) {
            var status = new ClusterProbe(lab).probe(nodes);
            print(lab, status, nodes);
            if (!watch || options.session().streams().out().checkError()) {
                boolean isHealthy = names.isEmpty() ? status.isHealthy() : status.areHealthy(nodes);
                return isHealthy ? ExitCodes.OK : ExitCodes.UNHEALTHY;
            }
            lab.time().pause(REFRESH_INTERVAL);
        }
    }

    private void print(LiveLab lab, LabStatus status, List<NodeSpec> nodes) throws InterruptedException {
        var out = options.session().streams().out();
        var terminal = options.session().terminal();
        var notes = GuestCheck.of(lab, nodes).findings();
        if (json) {
            out.println(StatusPrinter.json(lab, status, nodes, notes));
            return;
        }
        var diagnosis = StatusPrinter.diagnose(lab, status);
        if (watch && terminal.live()) {
            out.print(CLEAR);
        }
        new RuleSwitch(lab).find().ifPresent(it -> out.println(it.warning() + "\n"));
        StatusPrinter.table(status, diagnosis, nodes, terminal).forEach(out::println);
        out.print(StatusPrinter.versions(lab, status) + StatusPrinter.settings(lab, status));
        notes.forEach(it -> out.printf("note: %s: %s%n", it.what(), it.fix()));
        new KubeControlPlane(lab).status().forEach(out::println);
        FaultPrinter.lines(lab).forEach(out::println);
        var clockSpeed = lab.faultDaemon().pace();
        if (clockSpeed != ClockSpeed.FULL) {
            out.println(SlowMotionMessages.headline(clockSpeed) + " `labctl time normal` ends that.");
        }
        out.print(StatusPrinter.fix(status, diagnosis));
        if (lab.folder().hidesCauses() && !status.isHealthy()) {
            out.println(FaultDiagnosis.LEFT_TO_PARTICIPANT);
        }
        out.flush();
    }
}

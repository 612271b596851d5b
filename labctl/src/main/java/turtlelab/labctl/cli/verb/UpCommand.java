package turtlelab.labctl.cli.verb;

import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.tls.Mint;
import turtlelab.labctl.cert.Bearer;
import turtlelab.labctl.cli.open.ClientVariables;
import turtlelab.labctl.cli.open.ExitCodes;
import turtlelab.labctl.cli.open.LabOptions;
import turtlelab.labctl.cli.open.NodeCount;
import turtlelab.labctl.cli.open.Printed;
import turtlelab.labctl.cli.open.PrintedFaults;
import turtlelab.labctl.cli.open.SetOptions;
import turtlelab.labctl.cli.open.Within;
import turtlelab.labctl.fault.Book;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Relayed;
import turtlelab.labctl.lab.action.Restore;
import turtlelab.labctl.lab.action.Up;
import turtlelab.labctl.lab.look.Look;

/** {@code labctl up}. */
@Command(
        name = "up",
        header = "Create, provision and start the lab, and wait until it is healthy.",
        description =
                "Creates what is missing and starts what is not running, so it is safe to repeat and also heals a lab in which nodes were killed or stopped. No daemon starts before all nodes are provisioned. Fails with the reason when the cluster is not healthy in time.",
        footer = {
            "%nExamples:",
            "  labctl up                          three nodes running turtled",
            "  labctl up 5 --engine etcd          five nodes running the real etcd",
            "  labctl up --from backup.db         with the data of a snapshot",
            "  labctl up --set quota-backend-bytes=16M"
        })
public final class UpCommand implements Callable<Integer> {

    private static final String BROKEN_OFF =
            "Progress is recorded: `labctl up` continues, `labctl down` removes the lab.";

    @Mixin private final LabOptions options = new LabOptions();
    @Mixin private final NodeCount count = new NodeCount();
    @Mixin private final SetOptions set = new SetOptions();
    @Mixin private final Within within = new Within();

    @Parameters(arity = "0..1", paramLabel = "N", description = "The same as --nodes N.")
    private String nodes = "";

    @Option(
            names = "--relay",
            paramLabel = "TRAFFIC",
            description =
                    "The traffic to route through the lab's relay, which network faults need: ${COMPLETION-CANDIDATES} (default: peers). Takes effect at a node's next start.")
    private @Nullable Relayed relay;

    @Option(
            names = "--tls",
            description = "Create certificates, and require mutual TLS on all ports: see `labctl certs`.")
    private boolean tls;

    @Option(
            names = "--from",
            paramLabel = "FILE",
            description =
                    "Begin a new lab with the data of a snapshot, of turtled or of etcd 3.4 to 3.6,"
                            + " or of a stopped etcd's member/snap/db.")
    private @Nullable Path from;

    @Option(names = "--json", description = "Print the nodes as JSON.")
    private boolean json;

    @Override
    public Integer call() throws InterruptedException {
        if (tls) {
            Mint.getReady();
        }
        var lab = set.toRaise(secured(options.toRaise(count.or(nodes))));
        var session = options.session();
        try (var progress = session.progress(BROKEN_OFF)) {
            SetOptions.remarks(lab.lab(), session.environment()).forEach(progress::note);
            new Book(lab.lodge())
                    .climate().faults().stream()
                            .filter(it -> !it.hidden())
                            .forEach(
                                    it ->
                                            progress.note(
                                                    PrintedFaults.line(it, Book.now())
                                                            + ": see `labctl fault heal`"));
            if (from != null) {
                new Restore(lab, progress).from(session.folder().resolve(from));
            }
            new Up(lab, progress, within.limit(lab))
                    .run(Optional.ofNullable(relay).or(lab.lodge()::wanted).orElse(Relayed.PEERS));
        }
        var look = Look.settled(lab, within.limit(lab));
        var out = session.streams().out();
        if (json) {
            out.println(Printed.json(lab, look));
        } else {
            out.print(welcome(lab, look));
        }
        return ExitCodes.OK;
    }

    private LiveLab secured(LiveLab lab) {
        if (!tls || lab.lab().tls()) {
            return lab;
        }
        if (lab.folder().isRecorded()) {
            throw LabOptions.raisedOtherwise("plain HTTP");
        }
        return lab.meant(lab.lab().withTls(true));
    }

    private static String firstWords(LiveLab lab) {
        var first = lab.lab().nodes().getFirst();
        if (!lab.lab().tls() && !lab.endpoint(first).equals(lab.urls(first).client())) {
            return "labctl ctl cluster-health"; // etcdctl would dial the advertised URLs
        }
        return lab.lab().tls()
                ? String.join("\n  ", ClientVariables.exports(lab, Bearer.ROOT))
                        + "\n  etcdctl endpoint health"
                : "ETCDCTL_API=2 etcdctl --endpoints %s cluster-health"
                        .formatted(lab.endpoint(first));
    }

    private static LabFailure leaderless() {
        return new LabFailure(
                LabFailure.Kind.UNHEALTHY,
                "all nodes are running, but there is no leader: try `labctl status`, `labctl doctor`");
    }

    private static String welcome(LiveLab lab, Look look) {

        var members = look.members().stream().map(it -> it.node().name()).toList();
        var leader = look.leader().orElseThrow(UpCommand::leaderless).node().name();
        var room = Printed.room(look);
        return """
        %s: %s %s %s, %s leads.
        endpoints: %s
        %s%s%s

        Try next:%s
          %s
          labctl status
          labctl kill leader      (then look again; `labctl up` heals it)
          labctl down             (removes everything)
        """
                .formatted(
                        room.isEmpty() ? "The cluster is healthy" : "The cluster runs",
                        String.join(", ", members),
                        members.size() == 1 ? "runs" : "run",
                        lab.lab().engine(),
                        leader,
                        lab.endpoints(),
                        Printed.settings(lab, look),
                        room,
                        lab.lab().tls()
                                ? "All ports require a certificate of this lab: see `labctl certs show`."
                                : "Plain HTTP, no passwords: an insecure lab, on purpose.",
                        lab.folder().seat().map(it -> "\n  export LAB_SEAT=" + it).orElse(""),
                        firstWords(lab));
    }
}

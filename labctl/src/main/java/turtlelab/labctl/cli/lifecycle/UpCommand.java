package turtlelab.labctl.cli.lifecycle;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.common.tls.CertificateIssuer;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.cert.CertSubject;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.NodeCountOption;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.cli.support.SetOptions;
import turtlelab.labctl.cli.support.StatusPrinter;
import turtlelab.labctl.cli.support.TimeoutOption;
import turtlelab.labctl.cli.support.ToolOffer;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.RelayMode;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.NodeReport;
import turtlelab.labctl.provider.ClientVariables;
import turtlelab.labctl.provider.LabFinder;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl up}. */
@Command(
        name = "up",
        header = "Create, provision and start the lab, and wait until it is healthy.",
        description = "Creates what is missing and starts what is not running,"
                + " so it is safe to repeat and also heals a lab in which nodes were killed or stopped."
                + " No daemon starts before all nodes are provisioned."
                + " Fails with the reason when the cluster is not healthy in time.",
        footer = {
            "%nExamples:",
            "  labctl up                          three nodes running turtled",
            "  labctl up 5 --engine etcd          five nodes running the real etcd",
            "  labctl up --engine etcd@3.6        that release, downloaded if need be",
            "  labctl up --from backup.db          with the data of a snapshot",
            "  labctl up --set quota-backend-bytes=16M"
        })
public final class UpCommand implements Callable<Integer> {

    private static final String INTERRUPT_HINT =
            "Progress is recorded: `labctl up` continues, `labctl down` removes the lab.";

    @Mixin
    private final LabOptions options = new LabOptions();

    @Mixin
    private final NodeCountOption count = new NodeCountOption();

    @Mixin
    private final SetOptions set = new SetOptions();

    @Mixin
    private final BinaryOption binary = new BinaryOption();

    @Mixin
    private final TimeoutOption timeout = new TimeoutOption();

    @Parameters(arity = "0..1", paramLabel = "N", description = "The same as --nodes N.")
    private String nodes = "";

    @Option(
            names = "--relay",
            paramLabel = "TRAFFIC",
            description = "The traffic to route through the lab's relay, which network faults need:"
                    + " ${COMPLETION-CANDIDATES} (default: peers). Takes effect at a node's next start.")
    private @Nullable RelayMode relay;

    @Option(
            names = "--tls",
            description = "Create certificates, and require mutual TLS on all ports: see `labctl certs`.")
    private boolean tls;

    @Option(
            names = "--from",
            paramLabel = "FILE",
            description = "Begin a new lab with the data of a snapshot, of turtled or of etcd,"
                    + " or of a stopped etcd's member/snap/db.")
    private @Nullable Path from;

    @Option(
            names = "--bump-revision",
            paramLabel = "N",
            description = "With --from: raise the revision by N and mark all earlier ones as compacted,"
                    + " so that watchers such as Kubernetes drop their caches.")
    private long bump;

    @Option(names = "--json", description = "Print the nodes as JSON.")
    private boolean json;

    @Override
    public Integer call() throws InterruptedException {
        if (bump < 0 || (bump > 0 && from == null)) {
            throw OptionValues.invalid("--bump-revision needs --from and a positive number");
        }
        if (tls) {
            CertificateIssuer.warmUp();
        }
        binary.resolve(options);
        var lab = binary.toCreate(set.toCreate(secured(options.toCreate(count.or(nodes)))), options.session());
        var session = options.session();
        new ToolOffer(session).requireEtcd(lab.spec());
        if (from != null && lab.spec().engine() == Engine.ETCD) { // the host restores it, with its own build
            lab.spec().binary(lab.spec().nodes().getFirst()).ifPresent(new ToolOffer(session)::requireEtcd);
        }
        try (var progress = session.progress(INTERRUPT_HINT)) {
            options.updateHeap(lab, progress);
            SetOptions.warnings(lab.spec(), session.environment()).forEach(progress::note);
            new FaultStore(lab.faultDaemon())
                    .effective().faults().stream()
                            .filter(it -> !it.hidden())
                            .forEach(it -> progress.note(it.describe(FaultStore.now()) + ": see `labctl fault heal`"));
            var provider = new LabProvider(lab, progress, timeout.limit(lab));
            var relayMode =
                    Optional.ofNullable(relay).or(lab.faultDaemon()::relayMode).orElse(RelayMode.PEERS);
            if (from == null) {
                provider.create(relayMode);
            } else {
                provider.restore(session.folder().resolve(from), bump, relayMode);
            }
        }
        var status = awaitVerdict(lab, timeout.limit(lab));

        var out = session.streams().out();
        if (json) {
            out.println(StatusPrinter.json(lab, status, lab.spec().nodes(), List.of()));
        } else {
            out.print(welcome(lab, status));
        }
        return ExitCodes.OK;
    }

    private LiveLab secured(LiveLab lab) {
        if (!tls || lab.spec().tls()) {
            return lab;
        }
        if (lab.folder().isRecorded()) {
            throw new LabFinder.Conflict("plain HTTP", "--tls").refuseCreation();
        }
        return lab.withSpec(lab.spec().withTls(true));
    }

    private static String firstCommand(LiveLab lab) {
        var first = lab.spec().nodes().getFirst();
        if (!lab.spec().tls() && !lab.engine().servesV2(first)) {
            return "labctl ctl endpoint health";
        }
        if (!lab.spec().tls() && !lab.endpoint(first).equals(lab.urls(first).client())) {
            return "labctl ctl cluster-health"; // etcdctl would dial the advertised URLs
        }
        if (lab.spec().engine() == Engine.ETCD && !lab.spec().tls()) {
            return "etcdctl --endpoints %s endpoint health".formatted(lab.endpoints());
        }
        return lab.spec().tls()
                ? String.join("\n  ", ClientVariables.exports(lab, CertSubject.ROOT)) + "\n  etcdctl endpoint health"
                : "ETCDCTL_API=2 etcdctl --endpoints %s cluster-health".formatted(lab.endpoint(first));
    }

    /** A full database is no failure of the start: the cluster has to run before space can be freed. */
    private static LabStatus awaitVerdict(LiveLab lab, Duration limit) throws InterruptedException {
        var provider = LabProvider.of(lab);
        var status = new ClusterProbe(lab).settle(limit);
        if (!status.isHealthy()) {
            status = new ClusterProbe(lab).examine();
        }
        boolean isSlowed = lab.faultDaemon().pace() != ClockSpeed.FULL && status.hasLeader();
        boolean isOnlyFull = status.memberNodes().stream().allMatch(NodeReport::isFull)
                && status.members().stream().allMatch(it -> it.status().isPresent());
        if (!status.isHealthy() && !isOnlyFull && !isSlowed) {
            throw LabException.unhealthy(
                    provider.diagnose(status).explain("the nodes were started, but the cluster is not healthy"));
        }
        return status;
    }

    private static String describeV2(LiveLab lab) {
        return lab.spec().engine() == Engine.ETCD
                        && lab.engine().explainMissingV2().isEmpty()
                ? "Unlike etcd's default, v2 is on, so there is no /livez or /readyz:"
                        + " --set enable-v2=false turns it off.\n"
                : "";
    }

    private static String welcome(LiveLab lab, LabStatus status) {

        var members = status.memberNodes().stream().map(it -> it.node().name()).toList();
        var leader = status.leader().map(it -> it.node().name()).orElse("another member");
        var remarks = status.members().stream()
                        .flatMap(it -> it.problem().stream())
                        .map(it -> it + "\n")
                        .collect(Collectors.joining())
                + StatusPrinter.fix(status, StatusPrinter.diagnose(lab, status));
        return """
        %s: %s %s %s, %s leads.
        endpoints: %s
        %s%s%s

        Try next:%s
          labctl view           (shows the cluster in your browser)
          labctl lesson start first-cluster
          %s
          labctl status
          labctl kill leader    (then look again; `labctl up` heals it)
          labctl down           (removes everything)
        """.formatted(
                status.isHealthy() ? "The cluster is healthy" : "The cluster runs",
                String.join(", ", members),
                members.size() == 1 ? "runs" : "run",
                lab.spec().engine(),
                leader,
                lab.endpoints(),
                StatusPrinter.versions(lab, status) + StatusPrinter.settings(lab, status) + describeV2(lab),
                remarks,
                lab.spec().tls()
                        ? "All ports require a certificate of this lab: see `labctl certs show`."
                        : "Plain HTTP, no passwords: an insecure lab, on purpose.",
                lab.folder().seat().map(it -> "\n  export LAB_SEAT=" + it).orElse(""),
                firstCommand(lab));
    }
}

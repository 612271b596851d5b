package turtlelab.labctl.bench;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.bench.workload.BenchTargets;
import turtlelab.labctl.cert.CertSubject;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.RelayMode;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.NodeReport;
import turtlelab.labctl.lab.temporary.TemporaryLab;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.render.ProgressReporter;

/** A temporary three-node lab of one engine, on unused loopback addresses. */
final class BenchLab implements AutoCloseable {

    static final int NODES = 3;
    static final String ELECTIONS = "elections under load";
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    private final TemporaryLab temporary;
    private final LiveLab lab;
    private double startMillis;
    private double startCpuMillis;
    private long firstTerm;

    private BenchLab(TemporaryLab temporary, boolean tls) {
        this.temporary = temporary;
        this.lab = temporary.live().withSpec(temporary.live().spec().withTls(tls));
    }

    /** Creates and starts a lab of this engine. */
    static BenchLab create(BenchEngine engine, WarmBench.Plan plan) throws InterruptedException {
        return create(engine, plan, RelayMode.NONE);
    }

    static BenchLab create(BenchEngine engine, WarmBench.Plan plan, RelayMode relay) throws InterruptedException {
        var created = new BenchLab(TemporaryLab.open(engine.engine(), plan.heap(), NODES), plan.tls());
        engine.jit().saveIn(created.lab.folder());
        created.lab.faultDaemon().setRelayMode(relay);
        created.up();
        return created;
    }

    private void up() throws InterruptedException {
        try {
            if (lab.spec().tls()) {
                lab.authority().initialize(); // keeps class loading out of the first timing
            }
            lab.prepare(_ -> {}); // build time is not startup time
            long begin = lab.time().nanos();
            new LabProvider(lab, ProgressReporter.silent(), START_TIMEOUT).create();
            startMillis = (lab.time().nanos() - begin) / 1e6;
            startCpuMillis = cpuMillis() / NODES;
            firstTerm = term();
        } catch (RuntimeException | InterruptedException e) {
            close();
            throw e;
        }
    }

    LiveLab live() {
        return lab;
    }

    /** The current leader. */
    NodeSpec leader() throws InterruptedException {
        return leaderReport().node();
    }

    private NodeReport leaderReport() throws InterruptedException {
        return new ClusterProbe(lab)
                .settle()
                .leader()
                .orElseThrow(() ->
                        LabException.unhealthy("no leader among " + lab.spec().names()));
    }

    /** All client URLs, the leader's first, so that clients are spread alike for every engine. */
    BenchTargets targets() throws InterruptedException {
        var leader = leader();
        var others = lab.spec().nodes().stream().filter(node -> !node.equals(leader));
        var urls = Stream.concat(Stream.of(leader), others)
                .map(node -> lab.urls(node).client());
        return new BenchTargets(urls.toList(), lab.tls(CertSubject.ROOT));
    }

    /** The time from launch to a healthy cluster. */
    double startMillis() {
        return startMillis;
    }

    /** The CPU time per node until the cluster was healthy. */
    double startCpuMillis() {
        return startCpuMillis;
    }

    /** The number of elections since the cluster was first healthy. */
    int elections() throws InterruptedException {
        return Math.toIntExact(term() - firstTerm);
    }

    private long term() throws InterruptedException {
        return leaderReport().status().orElseThrow().term();
    }

    /** The total CPU time so far of all nodes, and of the fault daemon if there is one. */
    double cpuMillis() {
        var nodes = lab.spec().nodes().stream().flatMap(node -> lab.process(node).stream());
        return Stream.concat(nodes, lab.faultDaemon().process().stream())
                .flatMap(it -> ProcessHandle.of(it.pid()).stream())
                .flatMap(it -> it.info().totalCpuDuration().stream())
                .mapToDouble(it -> it.toNanos() / 1e6)
                .sum();
    }

    /** The largest resident memory of any node. */
    long residentBytes() {
        return lab.spec().nodes().stream()
                .map(lab::process)
                .flatMap(Optional::stream)
                .mapToLong(process -> process.residentBytes())
                .max()
                .orElse(0);
    }

    @Override
    public void close() {
        temporary.close();
    }
}

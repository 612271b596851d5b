package turtlelab.labctl.bench;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.labctl.bench.work.Targets;
import turtlelab.labctl.cert.Bearer;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.action.SpareLab;
import turtlelab.labctl.lab.action.Up;
import turtlelab.labctl.lab.look.Look;
import turtlelab.labctl.lab.look.NodeReport;
import turtlelab.labctl.render.Progress;

/**
 * A temporary three-node lab of one engine, on unused loopback addresses.
 */
final class BenchLab implements AutoCloseable {

    static final int NODES = 3;
    static final String ELECTIONS = "elections under load";
    private static final Duration START_LIMIT = Duration.ofSeconds(60);

    private final SpareLab spare;
    private final LiveLab lab;
    private double startMillis;
    private double startCpuMillis;
    private long firstTerm;

    private BenchLab(SpareLab spare, boolean tls) {
        this.spare = spare;
        this.lab = spare.live().meant(spare.live().lab().withTls(tls));
    }

    /**
 * Creates and starts a lab of this engine.
 */
    static BenchLab raise(Engine engine, Bench.Plan plan) throws InterruptedException {
        var raised = new BenchLab(SpareLab.open(engine, plan.heap(), NODES), plan.tls());
        raised.up();
        return raised;
    }

    private void up() throws InterruptedException {
        try {
            if (lab.lab().tls()) {
                lab.authority().found(); // keeps class loading out of the first timing
            }
            lab.prepare(_ -> {}); // build time is not startup time
            long begin = lab.time().nanos();
            new Up(lab, Progress.silent(), START_LIMIT).run();
            startMillis = (lab.time().nanos() - begin) / 1e6;
            startCpuMillis = cpuMillis() / NODES;
            firstTerm = term();
        } catch (RuntimeException | InterruptedException e) {
            close();
            throw e;
        }
    }

    LiveLab lab() {
        return lab;
    }

    /**
 * The current leader.
 */
    NodeSpec leader() throws InterruptedException {
        return leading().node();
    }

    private NodeReport leading() throws InterruptedException {
        return Look.settled(lab)
                .leader()
                .orElseThrow(
                        () ->
                                new LabFailure(
                                        LabFailure.Kind.UNHEALTHY,
                                        "no leader among " + lab.lab().names()));
    }

    /**
 * All client URLs, the leader's first, so that clients are spread alike for every engine.
 */
    Targets targets() throws InterruptedException {
        var leader = leader();
        var others = lab.lab().nodes().stream().filter(node -> !node.equals(leader));
        var urls = Stream.concat(Stream.of(leader), others).map(node -> lab.urls(node).client());
        return new Targets(urls.toList(), lab.tls(Bearer.ROOT));
    }

    /**
 * The time from launch to a healthy cluster.
 */
    double startMillis() {
        return startMillis;
    }

    /**
 * The CPU time per node until the cluster was healthy.
 */
    double startCpuMillis() {
        return startCpuMillis;
    }

    /**
 * The number of elections since the cluster was first healthy.
 */
    int elections() throws InterruptedException {
        return Math.toIntExact(term() - firstTerm);
    }

    private long term() throws InterruptedException {
        return leading().status().orElseThrow().term();
    }

    /**
 * The total CPU time of all nodes so far.
 */
    double cpuMillis() {
        return lab.lab().nodes().stream()
                .flatMap(node -> lab.process(node).stream())
                .flatMap(it -> ProcessHandle.of(it.pid()).stream())
                .flatMap(it -> it.info().totalCpuDuration().stream())
                .mapToDouble(it -> it.toNanos() / 1e6)
                .sum();
    }

    /**
 * The largest resident memory of any node.
 */
    long residentBytes() {
        return lab.lab().nodes().stream()
                .map(lab::process)
                .flatMap(Optional::stream)
                .mapToLong(process -> process.residentBytes())
                .max()
                .orElse(0);
    }

    @Override
    public void close() {
        spare.close();
    }
}

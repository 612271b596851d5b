package turtlelab.labctl.dns;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.xbill.DNS.Record;
import turtlelab.common.base.Deadline;
import turtlelab.common.discovery.dns.Dns;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.dns.provider.DnsProvider;
import turtlelab.labctl.lab.BootstrapConfig;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.preflight.LabPreflight;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.NodeHealth;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.provider.StartOptions;
import turtlelab.labctl.render.ProgressReporter;

/**
 * A cluster that bootstraps by DNS discovery. Each node is created and gets its three records; the
 * daemons start together once every node's resolver sees all records. A failed step is rolled back,
 * records first.
 */
public final class DnsCluster {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final LiveLab lab;
    private final DnsProvider provider;
    private final Domain domain;
    private final ProgressReporter progress;

    /**
     * The domain.
     *
     * @param server the name server that nodes query; "system" for their machine's
     */
    public record Domain(String name, String server, long ttlSeconds, ResolverFactory resolvers) {
        /** A factory for the resolver as seen from an address. */
        public interface ResolverFactory {
            Dns from(Optional<String> address);
        }
    }

    /**
     * Options for creating the cluster.
     *
     * @param dnsTimeout timeout for DNS to be ready
     * @param startTimeout timeout for the cluster to be healthy
     * @param oneByOne provoke a split bootstrap: start each node before the next is published
     * @param rollback remove what was created if a step fails
     */
    public record Plan(Duration dnsTimeout, Duration startTimeout, boolean oneByOne, boolean rollback) {}

    public DnsCluster(LiveLab lab, DnsProvider provider, Domain domain, ProgressReporter progress) {
        this.lab = lab;
        this.provider = provider;
        this.domain = domain;
        this.progress = progress;
    }

    /**
     * Creates and starts the cluster.
     *
     * @throws LabException also if this machine lacks resources for the nodes or the domain is not
     *     empty; nothing is created then
     */
    public void create(Plan plan) throws InterruptedException {
        new LabPreflight(lab).check(lab.spec().nodes());
        new StaleRecords(provider, publication()).checkNone();
        try {

            lab.folder().record(lab.spec());
            publication().save(lab);
            int expected = plan.oneByOne() ? 0 : lab.spec().nodes().size();
            LabProvider.of(lab, ProgressReporter.ofNotes(progress::note)).provision(node -> bootstrap(node, expected));
            if (plan.oneByOne()) {
                startOneByOne(plan);
            } else {
                startTogether(plan);
            }
        } catch (RuntimeException | InterruptedException failure) {
            if (plan.rollback()) {
                rollBack(failure);
            } else {
                progress.note("left as they are: " + lab.spec().names());
            }
            throw failure;
        }
    }

    private DnsRegistration publication() {
        return new DnsRegistration(domain.name(), domain.server());
    }

    private void startTogether(Plan plan) throws InterruptedException {
        var nodes = lab.spec().nodes();
        nodes.forEach(this::publish);
        var observers = new ArrayList<DnsReadinessCheck.Observer>();
        for (var node : nodes) {
            var address = Optional.of(lab.driver().location(node).address());
            observers.add(new DnsReadinessCheck.Observer(
                    node.name(), domain.resolvers().from(address)));
        }
        var pause = Duration.ofSeconds(Math.min(5, domain.ttlSeconds()));
        new DnsReadinessCheck(domain.name(), nodes.size(), lab.time())
                .run(observers, new DnsReadinessCheck.Polling(plan.dnsTimeout(), pause), progress::note);
        progress.note("every node's resolver sees all %d of them".formatted(nodes.size()));
        new LabProvider(lab, progress, plan.startTimeout()).start(nodes, StartOptions.UNCOMPARED);
    }

    /** Provokes a split bootstrap: an early node takes a partial list for the full membership. */
    private void startOneByOne(Plan plan) throws InterruptedException {
        var nodes = lab.spec().nodes();

        for (var node : nodes) {
            publish(node);
            var operator = new LabProvider(lab, progress, plan.startTimeout()).node(node);
            operator.launch();
            progress.stage(node.name(), "started before the next one is published");
            if (node.equals(nodes.getFirst())) {
                operator.awaitHealthy();
            } else {
                awaitReachable(node, plan.startTimeout());
            }
        }
    }

    /** The node never becomes healthy, but the split can only be diagnosed once it responds. */
    private void awaitReachable(NodeSpec node, Duration timeout) throws InterruptedException {
        var deadline = Deadline.in(timeout, lab.time());
        while (new ClusterProbe(lab).probeHealth(List.of(node)).report(node).health() == NodeHealth.UNREACHABLE) {
            if (deadline.isOver()) {
                progress.note("%s does not respond: see `labctl logs`".formatted(node.name()));
                return;
            }
            lab.time().pause(POLL_INTERVAL);
        }
        progress.stage(node.name(), "answers");
    }

    private void publish(NodeSpec node) {
        provider.add(records(node));
        progress.stage(node.name(), "published");
    }

    private List<Record> records(NodeSpec node) {
        return new NodeRecords(domain.name(), lab.spec().portsOf(node), domain.ttlSeconds())
                .of(node.name(), lab.driver().location(node).address());
    }

    private BootstrapConfig bootstrap(NodeSpec node, int expected) {
        var settings = new HashMap<String, String>();
        settings.put("ETCD_DISCOVERY_SRV", domain.name());
        settings.put(
                "ETCD_INITIAL_ADVERTISE_PEER_URLS",
                "http://%s.%s:%d"
                        .formatted(
                                node.name(),
                                domain.name(),
                                lab.spec().portsOf(node).peer()));
        if (lab.spec().engine() == Engine.TURTLED) {
            settings.putAll(turtledSettings(expected));
        }
        return BootstrapConfig.discovery(settings);
    }

    /** Settings that only turtled supports. */
    private Map<String, String> turtledSettings(int expected) {
        var settings = new HashMap<String, String>();
        if (expected > 0) {
            settings.put("ETCD_DISCOVERY_SRV_EXPECT", String.valueOf(expected));
        }
        if (!domain.server().equals("system")) {
            settings.put("ETCD_DNS_SERVER", domain.server());
        }
        return settings;
    }

    /** Removes the records and destroys the nodes; idempotent. */
    public void destroy() throws InterruptedException {
        for (var node : lab.spec().nodes()) {
            provider.remove(records(node).reversed());
            progress.stage(node.name(), "unpublished");
        }
        new LabProvider(lab, progress, STOP_TIMEOUT).destroy();
    }

    private void rollBack(Exception failure) throws InterruptedException {
        progress.note("rolling back: " + lab.spec().names());
        try {
            destroy();
        } catch (LabException e) {
            failure.addSuppressed(e);
            new LabProvider(lab, progress, STOP_TIMEOUT).destroy();
        }
    }
}

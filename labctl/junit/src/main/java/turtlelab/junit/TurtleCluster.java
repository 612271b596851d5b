package turtlelab.junit;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/**
 * A JUnit 5 extension that runs an etcd-compatible cluster as local processes, on addresses that no
 * other cluster has.
 *
 * <pre>
 * &#64;RegisterExtension static final TurtleCluster CLUSTER = TurtleCluster.of(3);
 * </pre>
 *
 * <p>A static field gives one cluster to its class; it keeps its data, and is healed after each
 * test. An instance field gives each test a new cluster. The cluster is removed afterwards, also if
 * the JVM is killed. Test classes may run in parallel; tests that share a cluster may not.
 *
 * <p>After a failed test, the node logs and the fault timeline are in {@code target/turtlelab}, or
 * in the folder of the system property {@code turtlelab.reports}.
 *
 * <p>It runs the {@code labctl} on the PATH, or the one that the system property {@code
 * turtlelab.labctl} names. Methods return once their effect is in place. If labctl fails, they
 * throw {@link IllegalStateException} with its message.
 */
public final class TurtleCluster implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {

    private static final Pattern LEADER = Pattern.compile("\"leaderName\"\\s*:\\s*\"([^\"]+)\"");
    private static final Pattern ENDPOINTS = Pattern.compile("\"ETCDCTL_ENDPOINTS\":\"([^\"]*)\"");

    private final List<String> arguments;
    private final FailureEvidence evidence = new FailureEvidence();
    private volatile @Nullable TemporaryLabProcess lab;
    private volatile String owner = "";
    private volatile boolean needsHealing;

    private TurtleCluster(List<String> arguments) {
        this.arguments = arguments;
    }

    /**
     * Describes a cluster, which JUnit starts.
     *
     * @param nodes 1, 3, 5 or 7
     * @param options those of {@code labctl temporary}, such as {@code --engine=etcd}, {@code
     *     --tls} and {@code --set=election-timeout=500}
     */
    public static TurtleCluster of(int nodes, String... options) {
        var arguments = new ArrayList<>(List.of("temporary", "--requests", String.valueOf(nodes)));
        arguments.addAll(List.of(options));
        return new TurtleCluster(arguments);
    }

    /** The names of the nodes: {@code turtle1}, {@code turtle2} and so on. */
    public List<String> nodes() {
        return lab().values("LAB_NODES");
    }

    /** The client URLs, in the order of {@link #nodes}. They do not change at a restart. */
    public List<URI> endpoints() {
        return lab().values("ETCDCTL_ENDPOINTS").stream().map(URI::create).toList();
    }

    /**
     * The separate URLs of a named client, in the same order. A fault can affect them alone: {@code
     * inject("isolate app")}.
     *
     * @param client lower-case letters, digits and dashes
     */
    public List<URI> endpoints(String client) {
        var result = lab().run(List.of("env", "--json", "--client=" + client));
        var found = ENDPOINTS.matcher(result.output());
        if (result.exitCode() != 0 || !found.find()) {
            throw result.failure();
        }
        lab().process().request("record", "");
        return Stream.of(found.group(1).split(",", -1)).map(URI::create).toList();
    }

    /**
     * The variables for a child process: {@code ETCDCTL_ENDPOINTS}, and with TLS the PEM files
     * {@code ETCDCTL_CACERT}, {@code ETCDCTL_CERT} and {@code ETCDCTL_KEY}.
     */
    public Map<String, String> environment() {
        return lab().variables();
    }

    /** The name of the node that leads now. It throws if there is none, as during an election. */
    public String leader() {
        var status = lab().run(List.of("status", "--json")).output();
        var leader = LEADER.matcher(status);
        if (leader.find()) {
            return leader.group(1);
        }
        throw new IllegalStateException("the cluster has no leader: " + status);
    }

    /** Kills a node with SIGKILL. Its data is kept. The name {@code leader} selects the leader. */
    public void kill(String node) {
        change(List.of("kill", node));
    }

    /** Stops a node gracefully if it runs, and starts it again with the same data and port. */
    public void restart(String node) {
        change(List.of("restart", node));
    }

    /**
     * Injects a fault, even if it breaks the quorum. A client outage, such as {@code expire-leases app}, returns once
     * the client has met it.
     *
     * @param fault in the syntax of {@code labctl fault add}: {@code isolate leader}, {@code delay
     *     all 100ms}
     */
    public void inject(String fault) {
        var arguments = new ArrayList<>(List.of("fault", "add", "--force"));
        arguments.addAll(List.of(fault.strip().split("\\s+", -1)));
        change(arguments);
    }

    /** Makes labctl log in as root from now on, which client outages need once a test has enabled authentication. */
    public synchronized void useRootPassword(String password) {
        lab = lab().withLogin("root:" + password);
        lab().process().request("login", "root:" + password);
    }

    /** Heals all faults, starts the nodes that are down, and waits until all are healthy. */
    public void heal() {
        evidence.add("healing");
        lab().run(List.of("fault", "heal", "--all")).requireSuccess();
        lab().run(List.of("up")).requireSuccess();
        needsHealing = false;
    }

    private void change(List<String> command) {
        needsHealing = true;
        evidence.add("labctl " + String.join(" ", command));
        lab().run(command).requireSuccess();
    }

    private TemporaryLabProcess lab() {
        var running = lab;
        if (running == null) {
            throw new IllegalStateException("the cluster is not running:"
                    + " annotate its field with @RegisterExtension, and use it in tests or @Before methods");
        }
        return running;
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        start(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        start(context);
        evidence.add("test: " + context.getDisplayName());
        lab().process().request("test", context.getDisplayName());
    }

    @Override
    public void afterEach(ExtensionContext context) {
        try {
            context.getExecutionException().ifPresent(it -> keepEvidence(context, it));
        } finally {
            stop(context);
        }
        if (lab != null && needsHealing) {
            heal();
        }
    }

    private void keepEvidence(ExtensionContext context, Throwable failure) {
        var running = lab;
        if (running == null || failure instanceof TestAbortedException) {
            return;
        }
        try {
            var folder = evidence.save(running, context);
            var explanation = folder.resolve(FailureEvidence.EXPLANATION);
            if (Files.exists(explanation)) {
                System.err.print("The timeline around the failure:\n" + Files.readString(explanation));
            }
            System.err.println("Node logs and the fault timeline are in " + folder);
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        stop(context);
    }

    /** The outermost class or test that uses the cluster owns it. */
    private synchronized void start(ExtensionContext context) {
        if (lab == null) {
            lab = TemporaryLabProcess.start(arguments);
            owner = context.getUniqueId();
        }
    }

    private synchronized void stop(ExtensionContext context) {
        var running = lab;
        if (running != null && owner.equals(context.getUniqueId())) {
            lab = null;
            running.close();
        }
    }
}

package turtlelab.labctl.lab;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import turtlelab.common.base.Clock;
import turtlelab.common.base.UrlAuthority;
import turtlelab.common.client.ClientConfig;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.client.Login;
import turtlelab.common.tls.Tls;
import turtlelab.drivers.Drivers;
import turtlelab.drivers.api.Driver;
import turtlelab.drivers.api.LabRelocation;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.CommandFailedException;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.LogOffset;
import turtlelab.drivers.exec.NodePath;
import turtlelab.drivers.exec.Shell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.exec.ShellOutput;
import turtlelab.drivers.local.LocalDriver;
import turtlelab.drivers.vagrant.VagrantDriver;
import turtlelab.labctl.cert.CertSubject;
import turtlelab.labctl.cert.LabCa;
import turtlelab.labctl.cert.NodeCertificates;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.setting.LabSettings;

/**
 * A lab bound to its driver, with the single-step node operations that the package {@code action}
 * builds on. Several threads may operate on nodes at once.
 */
public final class LiveLab {

    private final LabFolder folder;
    private final Driver driver;
    private final FaultDaemonProcess faultDaemon;
    private final ProgramLocator programLocator;
    private final Clock time;
    private final LabCa labCa;
    private final HostContext host;
    private final Optional<Login> login;

    private final Map<NodeSpec, LogOffset> launches = new ConcurrentHashMap<>();
    private final Shell shell = new LocalShell(Duration.ofSeconds(10));
    private final PlacementCache placements = new PlacementCache();
    private volatile LabSpec spec;

    /** A lab with its state in this folder. */
    public LiveLab(LabSpec spec, LabFolder folder, Driver driver, HostContext host) {
        this.spec = spec;
        this.folder = folder;
        this.driver =
                driver instanceof VagrantDriver it ? it.withDaemon(spec.engine().id()) : driver;
        this.labCa = new LabCa(folder.certificates());
        this.host = host;
        this.login = Login.parse(host.login());
        this.faultDaemon = new FaultDaemonProcess(folder);
        this.programLocator = host.programLocator();
        this.time = host.time();
    }

    /** A lab with its state in this folder, on the driver it names, on this machine. */
    public static LiveLab on(LabSpec spec, LabFolder folder) {
        var driver = Drivers.open(spec.driver(), folder.path());
        return new LiveLab(spec, folder, driver, HostContext.ofThisMachine());
    }

    /**
     * The services of the host that labctl runs on.
     *
     * @param login {@code USER:PASSWORD} for a cluster with authentication; may be empty
     */
    public record HostContext(ProgramLocator programLocator, Clock time, String login, SharedLoopback loopback) {
        public HostContext(ProgramLocator programLocator, Clock time, String login) {
            this(programLocator, time, login, SharedLoopback.ofThisMachine());
        }

        public HostContext(ProgramLocator programLocator, Clock time) {
            this(programLocator, time, "");
        }

        /** The machine's own programs and clock. */
        public static HostContext ofThisMachine() {
            return new HostContext(ProgramLocator.ofThisMachine(System.getenv()), Clock.SYSTEM);
        }
    }

    public LabSpec spec() {
        return spec;
    }

    public LabFolder folder() {
        return folder;
    }

    public Driver driver() {
        return driver;
    }

    public FaultDaemonProcess faultDaemon() {
        return faultDaemon;
    }

    public ProgramLocator programs() {
        return programLocator;
    }

    public LabEngine engine() {
        return new LabEngine(this);
    }

    public Clock time() {
        return time;
    }

    /**
     * Ensures that the daemon's program exists and is built.
     *
     * @param output receives the build output
     * @throws LabException if the driver cannot run the lab's engine
     */
    public void prepare(Consumer<String> output) throws InterruptedException {
        if (driver.hasInstalledDaemon() && !engine().isEtcdOnMachines()) {
            ProgramLocator.installed(spec);
            return;
        }
        engine().checkSettings(spec.nodes());
        var preparation = programLocator.preparation(spec);
        if (preparation.isPresent()) {
            int exit = shell.follow(preparation.get(), output);
            if (exit != 0) {
                throw new CommandFailedException(preparation.get(), new ShellOutput(exit, "", ""));
            }
        }
    }

    /**
     * Creates the nodes that do not exist yet.
     *
     * @param output receives progress lines during slow steps
     */
    public void create(List<NodeSpec> nodes, Consumer<String> output) {
        driver.create(nodes, output);
    }

    /** Writes the node's settings and marks it as provisioned; does nothing if it already is. */
    public void provision(NodeSpec node, BootstrapConfig bootstrap) {
        if (!isProvisioned(node)) {
            settings(node).provision(bootstrap, List.of());
        }
    }

    public LabCa authority() {
        return labCa;
    }

    public NodeCertificates certificates(NodeSpec node) {
        return new NodeCertificates(
                labCa, driver, node, placement(node).client().host());
    }

    /** The certificate and trust settings of one of the lab's clients. */
    public Tls tls(CertSubject subject) {
        return spec.tls() && labCa.exists() ? labCa.tls(subject) : Tls.NONE;
    }

    /** How labctl reaches all nodes' gateways, which reject a certificate with a common name. */
    public ClientConfig clientConfig() {
        var config = clientConfig(spec.nodes());
        return config.with(config.credentials().withPeerTls(tls(CertSubject.LABCTL_PEER), spec.tls()));
    }

    private ClientConfig clientConfig(List<NodeSpec> nodes) {
        return new ClientConfig(
                nodes.stream().map(this::endpoint).toList(),
                ClientCredentials.of(tls(CertSubject.CLIENT_NO_CN), login).withUser(() -> tls(CertSubject.ROOT)),
                driver.requestTimeout(),
                this::route);
    }

    /** A copy with another configuration, which is not recorded. */
    public LiveLab withSpec(LabSpec other) {
        return new LiveLab(other, folder, driver, host);
    }

    public LiveLab withLogin(String userAndPassword) {
        return new LiveLab(spec, folder, driver, new HostContext(programs(), time(), userAndPassword, host.loopback()));
    }

    /**
     * Changes the configuration of an existing lab; nodes apply them at their next start. The
     * record is written last, so an interrupted change can be repeated.
     */
    public synchronized void reconfigure(LabSpec updated) {
        spec.nodes().stream().filter(this::isProvisioned).forEach(node -> reconfigure(node, updated.settings()));
        spec = updated;
        folder.record(spec);
    }

    private void reconfigure(NodeSpec node, LabSettings settings) {
        var now = conf(node);
        var before = spec.settings().variables(node.name());
        var then = now.reconfigured(before, settings.variables(node.name()));
        if (!then.equals(now)) {
            settings(node).write(then);
        }
    }

    /** Whether the node's files are in the lab's folder, and not on a machine of its own. */
    public boolean hasLocalFiles(NodeSpec node) {
        return driver.location(node).conf().isBelow(folder.path());
    }

    /** Whether nothing is left to do before the node can be started. */
    public boolean isProvisioned(NodeSpec node) {
        var stamp = driver.location(node).stamp().toString();
        return driver.shell(node).run(ShellCommand.of("test", "-e", stamp)).succeeded();
    }

    /**
     * Adds a node that joins a cluster which already knows it as a member, and makes it ready to
     * start. Of its earlier settings, it keeps only those that have moved it.
     *
     * @param cluster {@code name=peerURL} of all members, the new one among them
     */
    public void createJoining(NodeSpec node, String cluster) {
        register(node);
        create(List.of(node), _ -> {});
        var settings = settings(node);
        settings.provision(settings.joining(cluster), settings.readMoves());
    }

    private synchronized void register(NodeSpec node) {
        if (spec.nodes().contains(node)) {
            return;
        }
        var nodes = new ArrayList<>(spec.nodes());
        nodes.add(node);
        spec = spec.withNodes(nodes);
        folder.record(spec);
    }

    /** Removes a node and all its files from the lab; its daemon must have been stopped. */
    public synchronized void remove(NodeSpec node) {
        destroy(List.of(node));
        settings(node).forget();
        spec = spec.without(node);
        folder.record(spec);
    }

    /** Whether the node has the data of a member. */
    public boolean hasWal(NodeSpec node) {
        return NodeData.of(this, node).hasWal();
    }

    public NodeSettings settings(NodeSpec node) {
        return new NodeSettings(this, node);
    }

    /** The node's addresses and directories, which follow its settings file. */
    public NodePlacement placement(NodeSpec node) {
        return settings(node).placement(placements);
    }

    /** Reads the node's settings file. */
    public NodeConf conf(NodeSpec node) {
        var file = driver.location(node).conf().toString();
        return NodeConf.parse(driver.shell(node).expect(ShellCommand.of("cat", file)));
    }

    /** Starts the node's daemon on its existing data, unless it is running. */
    public void launch(NodeSpec node) {
        if (hasLocalFiles(node)) {
            var refusal = spec.engine().dataDirError(placement(node).data().onHost());
            if (refusal.isPresent()) {
                throw LabException.refused(refusal.get());
            }
            LabRelocation.updatePaths(driver.location(node).conf().onHost(), folder.path());
            launches.put(node, LogOffset.atEndOf(driver.location(node).log().onHost()));
        }
        settings(node).recordLaunch();
        new SignalRecord(folder, node).recordLaunch();
        driver.launch(node, engine().prepareLaunch(node));
        faultDaemon().wake();
    }

    /** The node's daemon, if it is running. */
    public Optional<NodeProcess> process(NodeSpec node) {
        return driver.process(node);
    }

    /**
     * Signals the node's daemon.
     *
     * @return whether there was one
     */
    public boolean signal(NodeSpec node, Signal signal) {
        return new NodeSignaller(this, node).send(signal);
    }

    /** Removes these nodes with their data and logs; their daemons must have been stopped. */
    public void destroy(List<NodeSpec> nodes) {
        driver.destroy(nodes);
    }

    /**
     * Deletes the node's data and settings, as on a new machine. Its daemon must have been stopped.
     */
    public void wipe(NodeSpec node) {
        if (EndpointOwner.of(this, node).process().isPresent()) {
            throw LabException.refused(node.name() + " is running: stop it first");
        }
        var location = driver.location(node);
        var data = NodeData.of(this, node);
        data.delete();
        var files = Stream.of(location.data(), data.oldCopy(), location.conf(), location.stamp());
        var args = Stream.concat(Stream.of("rm", "-rf"), files.map(NodePath::toString))
                .toList();
        driver.shell(node).expect(ShellCommand.of(args));
    }

    /** The node's advertised peer and client URLs. */
    public NodeUrls urls(NodeSpec node) {
        return NodeUrls.of(spec, placement(node));
    }

    /** The URL at which clients on this machine reach the node. */
    public String endpoint(NodeSpec node) {
        return endpoint(node, placement(node).client());
    }

    /** The URL at which this machine reaches an address of the node. */
    public String endpoint(NodeSpec node, UrlAuthority address) {
        boolean isPlanned = address.host().equals(driver.location(node).address());
        return spec.url(isPlanned ? driver.endpoint(node, address.port()) : address.hostPort());
    }

    /** Translates a member's advertised URL to the one reachable from this host. */
    public String route(String advertised) {
        return NodeUrls.route(spec, driver, advertised);
    }

    /** All client endpoints, in the format of {@code ETCDCTL_ENDPOINTS}. */
    public String endpoints() {
        return String.join(",", spec.nodes().stream().map(this::endpoint).toList());
    }

    /** A client of the node, whose requests fail unsent while another program has its address. */
    public NodeClient client(NodeSpec node) {
        return new NodeClient(clientConfig(List.of(node)), () -> isDisplaced(node));
    }

    /** Whether another program has the address of a local process. This is cheap enough for every request. */
    public boolean isDisplaced(NodeSpec node) {
        return driver instanceof LocalDriver && EndpointOwner.of(this, node) instanceof EndpointOwner.Foreign;
    }

    /**
     * At most this many last lines of the node's log.
     *
     * @throws LabException if the log cannot be read
     */
    public List<String> lastLogLines(NodeSpec node, int count) {
        return new NodeLog(this, node).readLast(count);
    }

    /** The same, without lines from before the node's launch, if that position is known. */
    public List<String> logSinceLaunch(NodeSpec node, int count) {
        var lines = lastLogLines(node, count);
        var mark = launches.get(node);
        return mark == null ? lines : mark.linesAfter(lines);
    }
}

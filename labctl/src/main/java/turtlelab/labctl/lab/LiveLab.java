package turtlelab.labctl.lab;

import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import turtlelab.drivers.Drivers;
import turtlelab.drivers.api.Driver;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.api.Origin;
import turtlelab.drivers.exec.Command;
import turtlelab.drivers.exec.CommandFailed;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.LogMark;
import turtlelab.drivers.exec.Output;
import turtlelab.drivers.exec.Shell;
import turtlelab.join.base.Clock;
import turtlelab.join.cluster.Pass;
import turtlelab.join.tls.Tls;
import turtlelab.labctl.cert.Authority;
import turtlelab.labctl.cert.Bearer;
import turtlelab.labctl.cert.NodePapers;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.setting.Settings;

/**
 * A lab bound to its driver, with the single-step node operations that the package {@code action} builds on. Several threads may operate on nodes at once.
 */
public final class LiveLab {

    private final LabFolder folder;
    private final Driver driver;
    private final Lodge lodge;
    private final Programs programs;
    private final Clock time;
    private final Authority authority;
    private final String login;
    private final Map<Tls, HttpClient> transports = new ConcurrentHashMap<>();
    private final Map<NodeSpec, LogMark> launches = new ConcurrentHashMap<>();
    private final Shell shell = new LocalShell(Duration.ofSeconds(10));
    private volatile Lab lab;

    /** A lab with its state in this folder. */
    public LiveLab(Lab lab, LabFolder folder, Driver driver, Surroundings surroundings) {
        this.lab = lab;
        this.folder = folder;
        this.driver = driver;
        this.authority = new Authority(folder.certificates());
        this.login = surroundings.login();
        this.lodge = new Lodge(folder);
        this.programs = surroundings.programs();
        this.time = surroundings.time();
    }

    /** A lab with its state in this folder, on the driver it names, on this machine. */
    public static LiveLab on(Lab lab, LabFolder folder) {
        var driver = Drivers.open(lab.driver(), folder.path());
        return new LiveLab(lab, folder, driver, Surroundings.ofThisMachine());
    }

    /**
 * The services of the host that labctl runs on.
 * @param login {@code USER:PASSWORD} for a cluster with authentication; may be empty
 */
    public record Surroundings(Programs programs, Clock time, String login) {
        public Surroundings(Programs programs, Clock time) {
            this(programs, time, "");
        }

        /** The machine's own programs and clock. */
        public static Surroundings ofThisMachine() {
            return new Surroundings(Programs.ofThisMachine(System.getenv()), Clock.SYSTEM);
        }
    }

    public Lab lab() {
        return lab;
    }

    public LabFolder folder() {
        return folder;
    }

    public Driver driver() {
        return driver;
    }

    public Lodge lodge() {
        return lodge;
    }

    public Programs programs() {
        return programs;
    }

    public Clock time() {
        return time;
    }

    /**
 * Ensures that the daemon's program exists and is built.
 * @param told receives the build output
 * @throws LabFailure if the driver cannot run the lab's engine
 */
    public void prepare(Consumer<String> told) throws InterruptedException {
        if (driver.carriesTheDaemon()) {
            Programs.installed(lab);
            return;
        }
        var preparation = programs.preparation(lab);
        if (preparation.isPresent()) {
            int exit = shell.follow(preparation.get(), told);
            if (exit != 0) {
                throw new CommandFailed(preparation.get(), new Output(exit, "", ""));
            }
        }
    }

    /**
 * Creates the nodes that do not exist yet.
 * @param told receives progress lines during slow steps
 */
    public void create(List<NodeSpec> nodes, Consumer<String> told) {
        driver.create(nodes, told);
    }

    /**
 * Writes the node's settings and marks it as provisioned; does nothing if it already is.
 */
    public void provision(NodeSpec node, Bootstrap bootstrap) {
        if (!isProvisioned(node)) {
            settle(node, bootstrap);
        }
    }

    private void settle(NodeSpec node, Bootstrap bootstrap) {
        var place = driver.place(node);
        var shell = driver.shell(node);
        shell.write(place.conf(), NodeConf.of(lab, driver, node, bootstrap).render());
        secure(node);
        shell.write(place.stamp(), lab.engine().word() + "\n");
    }

    /**
 * Installs certificates on a provisioned node of a TLS lab, unless it has them.
 */
    public void secure(NodeSpec node) {
        if (lab.tls()) {
            var conf = conf(node);
            if (!conf.isSecured()) {
                driver.shell(node)
                        .write(
                                driver.place(node).conf(),
                                conf.secured(papers(node).fit()).render());
            }
        }
    }

    public Authority authority() {
        return authority;
    }

    public NodePapers papers(NodeSpec node) {
        return new NodePapers(authority, driver, node);
    }

    /**
 * The certificate and trust settings of one of the lab's clients.
 */
    public Tls tls(Bearer bearer) {
        return lab.tls() && authority.exists() ? authority.tls(bearer) : Tls.NONE;
    }

    /**
 * labctl's credentials for the gateway.
 */
    public Pass pass() {
        return new Pass(
                tls(Bearer.NAMELESS),
                lab.nodes().stream()
                        .flatMap(it -> client(it).token().found().stream())
                        .findFirst()
                        .orElse(""),
                this::route);
    }

    /**
 * A copy with another configuration; valid only before the lab is created.
 */
    public LiveLab meant(Lab other) {
        return new LiveLab(other, folder, driver, new Surroundings(programs, time, login));
    }

    /**
 * Changes the settings of an existing lab; nodes apply them at their next start. The record is written last, so an interrupted change can be repeated.
 */
    public synchronized void tune(Settings settings) {
        var tuned = lab.withSettings(settings);
        lab.nodes().stream().filter(this::isProvisioned).forEach(node -> tune(node, settings));
        lab = tuned;
        folder.record(lab);
    }

    private void tune(NodeSpec node, Settings settings) {
        var now = conf(node);
        var before = lab.settings().variables(node.name());
        var then = now.retuned(before, settings.variables(node.name()));
        if (!then.equals(now)) {
            driver.shell(node).write(driver.place(node).conf(), then.render());
        }
    }

    /** Whether the node's files are in the lab's folder, and not on a machine of its own. */
    public boolean keepsFilesHere(NodeSpec node) {
        return driver.place(node).conf().startsWith(folder.path());
    }

    /** Whether nothing is left to do before the node can be started. */
    public boolean isProvisioned(NodeSpec node) {
        var stamp = driver.place(node).stamp().toString();
        return driver.shell(node).run(Command.of("test", "-e", stamp)).succeeded();
    }

    /**
     * Adds a node that joins a cluster which already knows it as a member, and makes it ready to
     * start. Settings that the node had before do not matter.
     *
     * @param cluster {@code name=peerURL} of all members, the new one among them
     */
    public void createJoining(NodeSpec node, String cluster) {
        remember(node);
        create(List.of(node), _ -> {});
        settle(node, Bootstrap.joining(cluster));
    }

    private synchronized void remember(NodeSpec node) {
        if (lab.nodes().contains(node)) {
            return;
        }
        var nodes = new ArrayList<>(lab.nodes());
        nodes.add(node);
        lab = lab.withNodes(nodes);
        folder.record(lab);
    }

    /**
 * Removes a node and all its files from the lab; its daemon must have been stopped.
 */
    public synchronized void forget(NodeSpec node) {
        destroy(List.of(node));
        lab = lab.withNodes(lab.nodes().stream().filter(it -> !it.equals(node)).toList());
        folder.record(lab);
    }

    /**
 * Reads the node's settings file.
 */
    public NodeConf conf(NodeSpec node) {
        var file = driver.place(node).conf().toString();
        return NodeConf.parse(driver.shell(node).expect(Command.of("cat", file)));
    }

    /**
 * Starts the node's daemon on its existing data, unless it is running.
 */
    public void launch(NodeSpec node) {
        if (keepsFilesHere(node)) {
            var refusal = lab.engine().refusal(driver.place(node).data());
            if (refusal.isPresent()) {
                throw new LabFailure(LabFailure.Kind.REFUSED, refusal.get());
            }
            Origin.settle(driver.place(node).conf(), folder.path());
            launches.put(node, LogMark.atEndOf(driver.place(node).log()));
        }
        driver.launch(node, driver.carriesTheDaemon() ? Programs.installed(lab) : daemon(node));
    }

    private Command daemon(NodeSpec node) {
        var conf = conf(node);
        var command = programs.daemon(lab, driver.place(node), conf);
        var environment = new HashMap<>(command.environment());
        environment.putAll(lodge.admit(node, conf, driver.place(node).address(), lab.ports()));
        return command.with(environment);
    }

    /**
 * The node's daemon, if it is running.
 */
    public Optional<NodeProcess> process(NodeSpec node) {
        return driver.process(node);
    }

    /**
     * Signals the node's daemon.
     *
     * @return whether there was one
     */
    public boolean signal(NodeSpec node, Signal signal) {
        var process = process(node);
        if (process.isEmpty()) {
            return false;
        }
        var output = driver.signal(node, process.get(), signal.name());
        if (!output.succeeded() && process(node).isPresent()) {
            throw new LabFailure(
                    LabFailure.Kind.UNAVAILABLE,
                    "%s cannot be signalled: %s".formatted(node.name(), output.err().strip()));
        }
        return true;
    }

    /** Removes these nodes with their data and logs; their daemons must have been stopped. */
    public void destroy(List<NodeSpec> nodes) {
        driver.destroy(nodes);
    }

    /**
 * Deletes the node's data and settings, as on a new machine. Its daemon must have been stopped.
 */
    public void wipe(NodeSpec node) {
        if (process(node).isPresent()) {
            throw new LabFailure(
                    LabFailure.Kind.REFUSED, node.name() + " is running: stop it first");
        }
        var place = driver.place(node);
        var files = Stream.of(place.data(), place.conf(), place.stamp());
        var words = Stream.concat(Stream.of("rm", "-rf"), files.map(Path::toString)).toList();
        driver.shell(node).expect(Command.of(words));
    }

    /**
 * The node's advertised peer and client URLs.
 */
    public Urls urls(NodeSpec node) {
        return Urls.of(lab, driver, node);
    }

    /** The URL at which clients on this machine reach the node. */
    public String endpoint(NodeSpec node) {
        return lab.url(driver.reach(node, lab.ports().client()));
    }

    /**
 * Translates a member's advertised URL to the one reachable from this host.
 */
    public String route(String advertised) {
        return Urls.route(lab, driver, advertised);
    }

    /**
 * All client endpoints, in the format of {@code ETCDCTL_ENDPOINTS}.
 */
    public String endpoints() {
        return String.join(",", lab.nodes().stream().map(this::endpoint).toList());
    }

    public NodeClient client(NodeSpec node) {
        var http = transports.computeIfAbsent(tls(Bearer.NAMELESS), NodeClient::transport);
        return new NodeClient(http, endpoint(node), driver.patience(), login);
    }

    /**
 * Streams the last lines of the node's log to the consumer.
 */
    public void readLog(NodeSpec node, int count, Consumer<String> line)
            throws InterruptedException {
        driver.shell(node).stream(driver.log(node, count, false), line);
    }

    /**
 * At most this many last lines of the node's log.
 */
    public List<String> lastLogLines(NodeSpec node, int count) {
        return driver.shell(node).run(driver.log(node, count, false)).out().lines().toList();
    }

    /**
 * The same, without lines from before the node's launch, if that position is known.
 */
    public List<String> lastWords(NodeSpec node, int count) {
        var lines = lastLogLines(node, count);
        var mark = launches.get(node);
        return mark == null ? lines : mark.behind(lines);
    }
}

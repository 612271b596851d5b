package turtlelab.drivers.docker;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import turtlelab.drivers.api.Capability;
import turtlelab.drivers.api.Driver;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.api.Place;
import turtlelab.drivers.api.Register;
import turtlelab.drivers.api.Tools;
import turtlelab.drivers.exec.Command;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.Output;
import turtlelab.drivers.exec.PrefixShell;
import turtlelab.drivers.exec.Shell;
import turtlelab.drivers.local.HostProcesses;

/**
 * A driver that runs each daemon as the only process of a container, which starts and exits with it. Data and configuration are in the node's directory on the host. The image is built by {@code packaging/container}; nothing is pulled from a registry. <p>The runtime and the lab's name in it are recorded in the lab's directory before the first container is created; from then on only that runtime is used.
 */
public final class DockerDriver implements Driver {

    public static final String NAME = "docker";

    private static final String IMAGE = "localhost/turtlelab/turtled";
    private static final long KIB = 1024;
    private static final String LOOK = "{{.State.Running}} {{.State.Paused}} {{.State.Pid}}";

    private final Map<String, String> environment;
    private final Path state;
    private final Register register;
    private final String newName = Register.newName();
    private final HostProcesses folders;
    private final Shell here = new LocalShell(Duration.ofSeconds(10));

    /**
 * Creates the driver for the lab with this state directory.
 */
    public DockerDriver(Path state) {
        this(state, System.getenv());
    }

    /**
 * Selects the container runtime from the given environment.
 */
    DockerDriver(Path state, Map<String, String> environment) {
        this.environment = environment;
        this.state = state.toAbsolutePath().normalize();
        this.register = new Register(this.state.resolve("containers"));
        this.folders = new HostProcesses(state);
    }

    /**
 * Returns a requirement that this host does not meet, with its fix.
 */
    public static Optional<String> lacking(Map<String, String> environment) {
        return Containers.lacking(environment);
    }

    /**
 * The lab's recorded runtime; empty if no container was ever created.
 */
    private Optional<Yard> recorded() {
        return Yard.parse(register.lines(), environment);
    }

    /**
 * The recorded runtime, or else the one a new lab would use.
 */
    private Yard yard() {
        return recorded().orElseGet(() -> Yard.of(environment, newName));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Set<Capability> capabilities() {
        boolean mayEnter =
                "root".equals(System.getProperty("user.name"))
                        && Tools.lacking(environment, "nft", "nsenter").isEmpty();
        return mayEnter
                ? Set.of(Capability.KILL, Capability.PAUSE, Capability.FIREWALL)
                : Set.of(Capability.KILL, Capability.PAUSE);
    }

    /**
 * Runs the host's nft in the container's network namespace, which is new at each start.
 */
    @Override
    public Optional<Shell> firewall(NodeSpec node) {
        return process(node)
                .map(
                        it -> {
                            // If containers run in a VM, this PID belongs to an unrelated host process.
                            var words = "/proc/%d/cmdline".formatted(it.pid());
                            here.expect(
                                    Command.of(
                                            "grep", "-qF", place(node).conf().toString(), words));
                            return new PrefixShell(
                                    here,
                                    List.of(
                                            "nsenter",
                                            "--net",
                                            "--target",
                                            String.valueOf(it.pid()),
                                            "--"));
                        });
    }

    @Override
    public Place place(NodeSpec node) {
        return folders.place(node, node.vm(), List.of("localhost"));
    }

    @Override
    public String reach(NodeSpec node, int port) {
        return recorded().map(Yard::hosting).orElse(Hosting.DIRECT).address(node) + ":" + port;
    }

    @Override
    public boolean carriesTheDaemon() {
        return true;
    }

    @Override
    public void create(List<NodeSpec> nodes, Consumer<String> told) {
        checkImage(yard().containers());
        var network = Network.of(nodes);
        register.locked(() -> register.write(yard().lines()));
        var yard = yard();
        network.make(yard, state.toString());
        for (var node : nodes) {
            folders.create(node);
            if (!yard.has(node) && yard.hosting().canMake(place(node).conf())) {
                yard.containers().expect(creation(yard, node, network.name()));
            }
        }
    }

    private static void checkImage(Containers containers) {
        if (containers.look("image", IMAGE, "{{.Os}}").isEmpty()) {
            throw new LabFailure(
                    LabFailure.Kind.CONFIGURATION,
                    "%s has no image %s: run packaging/container, which makes it"
                            .formatted(containers.program(), IMAGE));
        }
    }

    private List<String> creation(Yard yard, NodeSpec node, String network) {
        var home = folders.home(node).toString();
        var words = new ArrayList<>(List.of("create", "--name", yard.container(node)));
        words.addAll(List.of("--label", yard.label(), "--hostname", node.name()));
        words.addAll(List.of("--network", network, "--ip", node.vm()));
        // Z relabels the directory; without it SELinux denies the container access.
        words.addAll(List.of("--volume", home + ":" + home + ":Z", "--user", user()));
        words.addAll(yard.hosting().flags(node, place(node).conf()));
        words.addAll(List.of("--stop-timeout", "10", IMAGE));
        words.addAll(List.of("/bin/sh", "-c", daemon(node)));
        return words;
    }

    /** Its environment is a file, since a container's own is fixed when it is created. */
    private String daemon(NodeSpec node) {
        var turtled = Command.of("turtled", "--env-file", place(node).conf().toString());
        return "set -a && . %s && exec %s"
                .formatted(Command.of(environment(node).toString()).shown(), turtled.shown());
    }

    private Path environment(NodeSpec node) {
        return folders.home(node).resolve("lab.env");
    }

    /**
 * The UID and GID of labctl, so that it can delete the files that the daemon writes.
 */
    private String user() {
        var ask = Command.of("/bin/sh", "-c", "echo \"$(id -u):$(id -g)\"");
        return here.expect(ask).strip();
    }

    @Override
    public void destroy(List<NodeSpec> nodes) {
        var yard = recorded();
        if (yard.isPresent() && yard.get().remove(nodes, environment)) {
            register.forget();
        }
        nodes.forEach(folders::destroy);
    }

    @Override
    public Shell shell(NodeSpec node) {
        var yard = yard();
        return new ContainerShell(yard.containers(), yard.container(node));
    }

    /**
 * The container has a fixed command, and reads its environment from the node's directory.
 */
    @Override
    public void launch(NodeSpec node, Command daemon) {
        here.write(environment(node), daemon.environmentLines());
        settleIn(node);
        var yard = yard();
        yard.containers().expect(List.of("start", yard.container(node)));
    }

    /**
 * Recreates the container of a moved lab, whose mount is stale, or creates one for a copied lab.
 */
    private synchronized void settleIn(NodeSpec node) {
        var yard = yard();
        if (!yard.hasAt(node, folders.home(node))) {
            if (yard.has(node)) {
                yard.containers().expect(List.of("rm", "--force", yard.container(node)));
            }
            create(List.of(node), _ -> {});
        }
    }

    @Override
    public Optional<NodeProcess> process(NodeSpec node) {
        return recorded()
                .flatMap(it -> it.containers().look("container", it.container(node), LOOK))
                .flatMap(DockerDriver::parse)
                .map(it -> new NodeProcess(it.pid(), it.paused(), resident(it.pid())));
    }

    /**
 * The RSS in bytes if containers are processes of this host; otherwise 0.
 */
    private long resident(long pid) {
        var look = here.run(Command.of("grep", "VmRSS:", "/proc/%d/status".formatted(pid)));
        var kilobytes = look.out().replaceAll("[^0-9]", "");
        return kilobytes.isEmpty() ? 0 : Long.parseLong(kilobytes) * KIB;
    }

    /**
 * Parses {@code RUNNING PAUSED PID}.
 */
    static Optional<NodeProcess> parse(String look) {
        var words = look.split(" ", -1);
        boolean paused = words[1].equals("true");
        return words[0].equals("true") || paused
                ? Optional.of(new NodeProcess(Long.parseLong(words[2]), paused, 0))
                : Optional.empty();
    }

    /**
 * Pausing freezes the container: a daemon that is PID 1 may ignore SIGSTOP.
 */
    @Override
    public Output signal(NodeSpec node, NodeProcess daemon, String signal) {
        var yard = yard();
        var containers = yard.containers();
        var container = yard.container(node);
        return switch (signal) {
            case "STOP" -> containers.run("pause", container);
            case "CONT" ->
                    daemon.paused() // unpausing a running container is an error
                            ? containers.run("unpause", container)
                            : new Output(0, "", "");
            default -> {
                var killed = containers.run("kill", "--signal", signal, container);
                if (daemon.paused()) { // a frozen process does not handle signals
                    containers.run("unpause", container);
                }
                yield killed;
            }
        };
    }

    @Override
    public Command log(NodeSpec node, int lines, boolean follow) {
        var words = new ArrayList<>(List.of("logs", "--tail", String.valueOf(lines)));
        if (follow) {
            words.add("--follow");
        }
        var yard = yard();
        words.add(yard.container(node));
        // The daemon logs to stderr.
        var shown = yard.containers().command(words).shown();
        return Command.of("/bin/sh", "-c", "exec " + shown + " 2>&1");
    }
}

package turtlelab.drivers.docker;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import turtlelab.common.host.ProcFs;
import turtlelab.common.text.AtomicFile;
import turtlelab.drivers.api.Driver;
import turtlelab.drivers.api.DriverCapability;
import turtlelab.drivers.api.HostTools;
import turtlelab.drivers.api.NodeLocation;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.api.ResourceFile;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.PrefixShell;
import turtlelab.drivers.exec.Shell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.exec.ShellOutput;
import turtlelab.drivers.local.HostProcesses;

/**
 * A driver that runs each daemon as the only process of a container, which starts and exits with
 * it. Data and configuration are in the node's directory on the host. The image is built by {@code
 * packaging/container}; nothing is pulled from a registry.
 *
 * <p>The runtime and the lab's name in it are recorded in the lab's directory before the first
 * container is created; from then on only that runtime is used.
 */
public final class DockerDriver implements Driver {

    public static final String NAME = "docker";

    private static final String IMAGE = "localhost/turtlelab/turtled";
    private static final long KIB = 1024;
    private static final String STATE_FORMAT = "{{.State.Running}} {{.State.Paused}} {{.State.Pid}}";

    private final Map<String, String> environment;
    private final Path state;
    private final ResourceFile resources;
    private final String newName = ResourceFile.newName();
    private final HostProcesses folders;
    private final Shell host = new LocalShell(Duration.ofSeconds(10));

    /** Creates the driver for the lab with this state directory. */
    public DockerDriver(Path state) {
        this(state, System.getenv());
    }

    /** Selects the container runtime from the given environment. */
    DockerDriver(Path state, Map<String, String> environment) {
        this.environment = environment;
        this.state = state.toAbsolutePath().normalize();
        this.resources = new ResourceFile(this.state.resolve("containers"));
        this.folders = new HostProcesses(state);
    }

    /** Returns a requirement that this host does not meet, with its fix. */
    public static Optional<String> unmetRequirement(Map<String, String> environment) {
        return ContainerCli.unmetRequirement(environment);
    }

    /** The lab's recorded runtime; empty if no container was ever created. */
    private Optional<ContainerRuntime> recorded() {
        return ContainerRuntime.parse(resources.lines(), environment);
    }

    /** The recorded runtime, or else the one a new lab would use. */
    private ContainerRuntime runtime() {
        return recorded().orElseGet(() -> ContainerRuntime.of(environment, newName));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Set<DriverCapability> capabilities() {
        boolean mayEnter = "root".equals(System.getProperty("user.name"))
                && HostTools.findMissing(environment, "nft", "nsenter").isEmpty();
        return mayEnter
                ? Set.of(DriverCapability.KILL, DriverCapability.PAUSE, DriverCapability.FIREWALL)
                : Set.of(DriverCapability.KILL, DriverCapability.PAUSE);
    }

    /** Runs the host's nft in the container's network namespace, which is new at each start. */
    @Override
    public Optional<Shell> firewall(NodeSpec node) {
        return process(node).map(it -> {
            // If containers run in a VM, this PID belongs to an unrelated host
            // process.
            var args = ProcFs.ofProcess(it.pid(), "cmdline").toString();
            host.expect(ShellCommand.of("grep", "-qF", location(node).conf().toString(), args));
            return new PrefixShell(host, List.of("nsenter", "--net", "--target", String.valueOf(it.pid()), "--"));
        });
    }

    @Override
    public NodeLocation location(NodeSpec node) {
        return folders.location(node, node.vm(), List.of("localhost"));
    }

    @Override
    public String endpoint(NodeSpec node, int port) {
        return recorded().map(it -> it.endpoint(node, port)).orElse(node.vm() + ":" + port);
    }

    @Override
    public boolean hasInstalledDaemon() {
        return true;
    }

    @Override
    public void create(List<NodeSpec> nodes, Consumer<String> progress) {
        checkImage(runtime().cli());
        var network = ContainerNetwork.of(nodes);
        resources.locked(() -> recordRuntime(nodes));
        var runtime = runtime();
        network.create(runtime, state.toString());
        for (var node : nodes) {
            folders.create(node);
            if (!runtime.has(node)
                    && runtime.mode().canCreate(location(node).conf().onHost())) {
                runtime.cli().expect(createArgs(runtime, node, network.name()));
            }
        }
    }

    private void recordRuntime(List<NodeSpec> nodes) {
        var runtime = recorded().orElseGet(() -> runtime().withFreePorts(nodes));
        for (var node : nodes) {
            runtime = runtime.withPeerPortOf(location(node).conf().onHost());
        }
        resources.write(runtime.lines());
    }

    private static void checkImage(ContainerCli cli) {
        if (cli.inspect("image", IMAGE, "{{.Os}}").isEmpty()) {
            throw LabException.invalid(
                    "%s has no image %s: run packaging/container, which makes it".formatted(cli.program(), IMAGE));
        }
    }

    private List<String> createArgs(ContainerRuntime runtime, NodeSpec node, String network) {
        var home = folders.home(node).toString();
        var args = new ArrayList<>(List.of("create", "--name", runtime.container(node)));
        args.addAll(List.of("--label", runtime.label(), "--hostname", node.name()));
        args.addAll(List.of("--network", network, "--ip", node.vm()));
        // Z relabels the directory; without it SELinux denies the container access.
        args.addAll(List.of("--volume", home + ":" + home + ":Z", "--user", user()));
        args.addAll(runtime.publishFlags(node, location(node).conf().onHost()));
        args.addAll(runtime.mode().userFlags());
        args.addAll(List.of("--stop-timeout", "10", IMAGE));
        args.addAll(List.of("/bin/sh", "-c", daemon(node)));
        return args;
    }

    /** Its environment is a file, since a container's own is fixed when it is created. */
    private String daemon(NodeSpec node) {
        var turtled =
                ShellCommand.of("turtled", "--env-file", location(node).conf().toString());
        return "set -a && . %s && exec %s"
                .formatted(ShellCommand.of(environment(node).toString()).commandLine(), turtled.commandLine());
    }

    private Path environment(NodeSpec node) {
        return folders.home(node).resolve("lab.env");
    }

    /** The UID and GID of labctl, so that it can delete the files that the daemon writes. */
    private String user() {
        var command = ShellCommand.of("/bin/sh", "-c", "echo \"$(id -u):$(id -g)\"");
        return host.expect(command).strip();
    }

    @Override
    public void destroy(List<NodeSpec> nodes) {
        var runtime = recorded();
        if (runtime.isPresent() && runtime.get().remove(nodes, environment)) {
            resources.delete();
        }
        nodes.forEach(folders::destroy);
    }

    @Override
    public Shell shell(NodeSpec node) {
        var runtime = runtime();
        return new ContainerShell(runtime.cli(), runtime.container(node));
    }

    /** The container has a fixed command, and reads its environment from the node's directory. */
    @Override
    public void launch(NodeSpec node, ShellCommand daemon) {
        AtomicFile.write(environment(node), daemon.environmentLines());
        ensureContainer(node);
        var runtime = runtime();
        runtime.cli().expect(List.of("start", runtime.container(node)));
    }

    /**
     * Recreates the container of a moved lab, whose mount is stale, or creates one for a copied
     * lab.
     */
    private synchronized void ensureContainer(NodeSpec node) {
        var runtime = runtime();
        if (!runtime.hasMount(node, folders.home(node))) {
            if (runtime.has(node)) {
                runtime.cli().expect(List.of("rm", "--force", runtime.container(node)));
            }
            create(List.of(node), _ -> {});
        }
    }

    @Override
    public Optional<NodeProcess> process(NodeSpec node) {
        return recorded()
                .flatMap(it -> it.cli().inspect("container", it.container(node), STATE_FORMAT))
                .flatMap(DockerDriver::parse)
                .map(it -> new NodeProcess(it.pid(), it.paused(), residentBytes(it.pid())));
    }

    /** The RSS in bytes if containers are processes of this host; otherwise 0. */
    private long residentBytes(long pid) {
        var output = host.run(ShellCommand.of(
                "grep", "VmRSS:", ProcFs.ofProcess(pid, "status").toString()));
        var kilobytes = output.out().replaceAll("[^0-9]", "");
        return kilobytes.isEmpty() ? 0 : Long.parseLong(kilobytes) * KIB;
    }

    /** Parses {@code RUNNING PAUSED PID}. */
    static Optional<NodeProcess> parse(String output) {
        var args = output.split(" ", -1);
        boolean paused = args[1].equals("true");
        return args[0].equals("true") || paused
                ? Optional.of(new NodeProcess(Long.parseLong(args[2]), paused, 0))
                : Optional.empty();
    }

    /** Pausing freezes the container: a daemon that is PID 1 may ignore SIGSTOP. */
    @Override
    public ShellOutput signal(NodeSpec node, NodeProcess daemon, String signal) {
        var runtime = runtime();
        var cli = runtime.cli();
        var container = runtime.container(node);
        return switch (signal) {
            case "STOP" -> cli.run("pause", container);
            case "CONT" ->
                daemon.paused() // unpausing a running container is an error
                        ? cli.run("unpause", container)
                        : new ShellOutput(0, "", "");
            default -> {
                var killed = cli.run("kill", "--signal", signal, container);
                if (daemon.paused()) { // a frozen process does not handle signals
                    cli.run("unpause", container);
                }
                yield killed;
            }
        };
    }

    @Override
    public ShellCommand log(NodeSpec node, int lines, boolean follow) {
        var args = new ArrayList<>(List.of("logs", "--tail", String.valueOf(lines)));
        if (follow) {
            args.add("--follow");
        }
        var runtime = runtime();
        args.add(runtime.container(node));
        // The daemon logs to stderr.
        var shown = runtime.cli().command(args).commandLine();
        return ShellCommand.of("/bin/sh", "-c", "exec " + shown + " 2>&1");
    }
}

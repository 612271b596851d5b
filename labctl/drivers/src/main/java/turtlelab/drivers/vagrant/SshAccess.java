package turtlelab.drivers.vagrant;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import turtlelab.common.host.HostFiles;
import turtlelab.common.host.HostSystem;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.api.MachineState;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.Shell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.machine.SshShell;

/**
 * The SSH settings of Vagrant machines, in {@code ssh_config(5)} format. Our Vagrantfile writes a
 * file {@code ssh-config} for each booted machine. For other machines vagrant is queried, which
 * takes seconds, so its output is cached in the lab's state directory.
 */
final class SshAccess {

    private static final String FILE = VagrantFolder.SSH_CONFIG;
    private static final String REFUSED = FILE + ".refused";

    /** macOS allows 103 bytes (Linux 107), of which OpenSSH needs 17 while creating the socket. */
    private static final int MAX_SOCKET_PATH = 86;

    /** The OpenSSH of Windows fails if it is asked to (Win32-OpenSSH issue 405). */
    private static final boolean CAN_SHARE_CONNECTIONS = !HostSystem.isWindows();

    private final Path state;
    private final VagrantFolder machines;
    private final Supplier<String> ssh;
    private final Function<NodeSpec, String> vagrant;
    private final Shell shell = new LocalShell(Duration.ofSeconds(30));

    /**
     * Creates the lookup.
     *
     * @param machines Vagrant's state directory
     * @param ssh finds the executable
     * @param vagrant returns a machine's SSH configuration; takes seconds
     */
    SshAccess(Path state, VagrantFolder machines, Supplier<String> ssh, Function<NodeSpec, String> vagrant) {
        this.state = state;
        this.machines = machines;
        this.ssh = ssh;
        this.vagrant = vagrant;
    }

    /**
     * The {@code ssh} command line up to the remote command.
     *
     * @throws MachineLostException if the machine is not running
     */
    List<String> args(NodeSpec node) {
        if (hasRefusedKey(node)) {
            throw new MachineLostException(
                    "the key of %s was refused, so its port may lead to another machine: `labctl up` looks it up again"
                            .formatted(node.name()));
        }
        ensureConfig(node);
        if (config(node).isEmpty()) {
            throw new MachineLostException("the machine %s does not run: `labctl up` boots it".formatted(node.name()));
        }
        var args = program(node);
        args.addAll(List.of(node.name(), "--"));
        return args;
    }

    private List<String> program(NodeSpec node) {
        var args = new ArrayList<>(List.of(ssh.get(), "-F", file(node).toString()));
        args.addAll(List.of(
                "-oBatchMode=yes", "-oConnectTimeout=15", "-oServerAliveInterval=5", "-oServerAliveCountMax=3"));
        // The settings have the key's absolute path, which is wrong after a move of the folder.
        machines.machine(node)
                .map(it -> it.resolve("private_key"))
                .filter(Files::exists)
                .ifPresent(key -> args.add(SshShell.pathOption("IdentityFile", key)));
        var socket = state.resolve("ssh-" + node.name());
        if (CAN_SHARE_CONNECTIONS
                && socket.toString().getBytes(UTF_8).length <= MAX_SOCKET_PATH) { // one handshake for many calls
            makeFolder(); // without it OpenSSH exits instead of falling back
            args.addAll(
                    List.of("-oControlMaster=auto", "-oControlPersist=60", SshShell.pathOption("ControlPath", socket)));
        }
        return args;
    }

    /** Stops the logins until Vagrant records the machine again, since sshd blocks a host that keeps failing. */
    void setRefusedKeyAside(NodeSpec node) {
        var machine = machines.machine(node);
        try {
            if (machine.isPresent()) {
                HostFiles.replace(machine.get().resolve(REFUSED), machine.get().resolve(FILE));
            }
        } catch (NoSuchFileException _) { // another command was first
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean hasRefusedKey(NodeSpec node) {
        return machines.machine(node)
                .filter(it -> Files.exists(it.resolve(REFUSED)) && Files.notExists(it.resolve(FILE)))
                .isPresent();
    }

    /** What the Vagrantfile has recorded about the node's machine. */
    MachineState readState(NodeSpec node) {
        var machine = machines.machine(node);
        if (!machines.recordsAccess() || hasRefusedKey(node)) {
            return MachineState.UNKNOWN;
        }
        if (machine.isEmpty()) {
            return MachineState.ABSENT;
        }
        long written = machine.get().resolve(FILE).toFile().lastModified();
        return written == 0 ? MachineState.OFF : MachineState.runningSince(written);
    }

    /** Closes the shared control connection. */
    void disconnect(NodeSpec node) {
        if (CAN_SHARE_CONNECTIONS && !config(node).isEmpty()) {
            var args = program(node);
            args.addAll(List.of("-O", "exit", node.name()));
            shell.run(ShellCommand.of(args));
        }
    }

    /** Discards the cached output of vagrant. */
    void clearCache() {
        try {
            Files.deleteIfExists(cacheFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Queries vagrant once per machine, even with concurrent callers. */
    private synchronized void ensureConfig(NodeSpec node) {
        if (!config(node).isEmpty()) {
            return;
        }
        var output = vagrant.apply(node);
        makeFolder();
        try {
            Files.writeString(cacheFile(), output + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void makeFolder() {
        try {
            Files.createDirectories(state);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path cacheFile() {
        return state.resolve(FILE);
    }

    private SshConfig config(NodeSpec node) {
        return SshConfig.read(file(node), node.name());
    }

    private Path file(NodeSpec node) {
        return machines.machine(node)
                .map(it -> it.resolve(FILE))
                .filter(Files::exists)
                .orElse(cacheFile());
    }

    /**
     * {@code HOST:PORT} of the node's port. Where this machine is not on the nodes' network (the
     * internal networks of VirtualBox are closed), the Vagrantfile has forwarded the port.
     */
    String endpoint(NodeSpec node, int port) {
        return machines.endpoint(node, port).orElseGet(() -> defaultEndpoint(node, port));
    }

    private String defaultEndpoint(NodeSpec node, int port) {
        int dot = node.vm().lastIndexOf('.') + 1;
        boolean direct = !config(node).isForwarded() && isOnNetwork(node.vm().substring(0, dot));
        return direct
                ? node.vm() + ":" + port
                : "127.0.0.1:" + forwarded(port, Integer.parseInt(node.vm().substring(dot)) + machines.portOffset());
    }

    /** The forwarded port as the Vagrantfile computes it, from the last octet of the address. */
    private static int forwarded(int port, int number) {
        return (port * 10 + number > 65_535 ? 50_000 : port * 10) + number;
    }

    private static boolean isOnNetwork(String prefix) {
        try {
            return Collections.list(NetworkInterface.getNetworkInterfaces()).stream()
                    .flatMap(link -> addresses(link))
                    .anyMatch(address -> address.startsWith(prefix));
        } catch (SocketException _) { // then there is no network at all
            return false;
        }
    }

    private static Stream<String> addresses(NetworkInterface link) {
        return Collections.list(link.getInetAddresses()).stream().map(it -> it.getHostAddress());
    }
}

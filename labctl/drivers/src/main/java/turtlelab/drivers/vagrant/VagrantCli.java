package turtlelab.drivers.vagrant;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.InParallel;
import turtlelab.drivers.api.HostTools;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.CommandFailedException;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.Shell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.exec.ShellOutput;
import turtlelab.drivers.local.PidFile;

/** A wrapper that runs {@code vagrant} in the Vagrantfile's directory. Every call takes seconds. */
final class VagrantCli {

    private static final int LAST_LINES = 20;
    private static final Duration EXIT_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final Path state;
    private final Path folder;
    private final Supplier<String> program;
    private final Shell shell = new LocalShell(Duration.ofMinutes(5));
    private final SshAccess ssh;
    private final Map<String, String> environment;

    /** Finds the Vagrantfile from the state directory, and the programs from the environment. */
    VagrantCli(Path state, Map<String, String> environment) {
        this.state = state;
        this.environment = environment;
        this.program = () -> HostTools.require(environment, "vagrant");
        this.folder = folderOf(Optional.ofNullable(state.getParent()).orElse(state));
        this.ssh = new SshAccess(state, machines(), () -> HostTools.require(environment, "ssh"), this::querySshConfig);
    }

    /** Where vagrant finds its Vagrantfile: in this folder, or the nearest above that has one. */
    private static Path folderOf(Path start) {
        for (var above = start; above != null; above = above.getParent()) {
            if (Files.exists(above.resolve("Vagrantfile"))) {
                return above;
            }
        }
        return start;
    }

    /** How its machines are reached. */
    SshAccess ssh() {
        return ssh;
    }

    /** What is recorded about its machines. */
    VagrantFolder machines() {
        return new VagrantFolder(folder);
    }

    /** Adopts the machines if their folder was moved, and refuses a copy of it. */
    void checkOwnership() {
        VagrantHome.of(environment).checkOwnership(machines());
    }

    /** Queries one machine: a query for all fails at the first that is not running. */
    private String querySshConfig(NodeSpec node) {
        if (machines().recordsAccess()) {
            // Our Vagrantfile writes it at boot. A query would contend with a running `vagrant up`.
            throw new MachineLostException("the machine %s does not run: `labctl up` boots it".formatted(node.name()));
        }
        var output = shell.run(
                ShellCommand.of(program.get(), "ssh-config", node.name()).in(folder));
        if (!output.out().contains("Host ")) {
            throw new MachineLostException(
                    "the machine %s does not run: `labctl up` boots it. vagrant says: ".formatted(node.name())
                            + (output.out() + output.err()).strip());
        }
        return output.out();
    }

    /** Whether any machine exists, even one created outside labctl. */
    boolean hasMachines() {
        return !machines().machines().isEmpty();
    }

    /** Boots and provisions these machines, creating the missing ones. */
    void up(List<NodeSpec> nodes, Consumer<String> progress) {
        makeFolder();
        follow(args("up", "--provision", nodes), progress);
        ssh.clearCache();
    }

    /** Boots these existing machines. */
    void boot(List<NodeSpec> nodes, Consumer<String> progress) {
        follow(args("up", "--no-provision", nodes), progress);
        ssh.clearCache();
    }

    /** Powers these machines off without a shutdown, and lets Vagrant release their forwarded ports. */
    void powerOff(List<NodeSpec> nodes) throws InterruptedException {
        var halt = ShellCommand.of(args("halt", "--force", nodes)).in(folder);
        InParallel.forEach(nodes, node -> machines().libvirtDomain(node).ifPresent(this::destroyDomain));
        nodes.forEach(ssh::disconnect);
        shell.expect(halt);
        ssh.clearCache();
    }

    /** Even with --force, vagrant-libvirt asks the guest to shut down, which would sync its files. */
    private void destroyDomain(String id) {
        var uri = environment.getOrDefault("LIBVIRT_DEFAULT_URI", "qemu:///system");
        shell.expect(ShellCommand.of(HostTools.require(environment, "virsh"), "--connect", uri, "destroy", id));
    }

    private void follow(List<String> args, Consumer<String> progress) {
        // If the Vagrantfile finds all machines deleted, it ends this lab, and must not go on to create another.
        var command = ShellCommand.of(pidFile().wrap(args)).in(folder).with(Map.of("TURTLE_NEEDS_RECORD", "yes"));
        var last = new ArrayDeque<String>();
        try {
            int exit = shell.follow(command, line -> {
                progress.accept(line);
                last.add(line);
                if (last.size() > LAST_LINES) {
                    last.remove();
                }
            });
            pidFile().delete();
            if (exit != 0) {
                throw new CommandFailedException(
                        ShellCommand.of(args), new ShellOutput(exit, String.join("\n", last), ""));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw interrupted();
        }
    }

    private static LabException interrupted() {
        return LabException.unavailable("interrupted: `labctl up` resumes, `labctl down` removes what was created");
    }

    /**
     * Removes these machines with their disks. First stops a vagrant process left by a killed
     * labctl: it would keep creating machines, and holds their locks.
     */
    void destroy(List<NodeSpec> nodes) {
        stopOrphan();
        nodes.forEach(ssh::disconnect);
        if (hasMachines()) {
            var destroy = ShellCommand.of(args("destroy", "--force", nodes)).in(folder);
            var output = shell.run(destroy);
            // A Vagrantfile that finds all machines deleted no longer knows their names.
            if (!output.succeeded() && hasMachines()) {
                throw new CommandFailedException(destroy, output);
            }
        }
        if (!hasMachines()) {
            machines().forgetLab();
        }
        ssh.clearCache();
    }

    private void stopOrphan() {
        for (var signal : List.of("TERM", "KILL")) { // on SIGTERM it cleans up
            var left = pidFile().process();
            if (left.isPresent()) {
                var kill = "kill -%s %d".formatted(signal, left.get().pid());
                shell.run(ShellCommand.of("/bin/sh", "-c", kill)); // a host may have no procps
                awaitExit();
            }
        }
        pidFile().delete();
    }

    private void awaitExit() {
        try {
            Deadline.in(EXIT_TIMEOUT, Clock.SYSTEM)
                    .await(POLL_INTERVAL, () -> pidFile().process().isEmpty());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw interrupted();
        }
    }

    /** The PID file of the current or latest {@code vagrant up}. */
    private PidFile pidFile() {
        return new PidFile(state.resolve("vagrant.pid"));
    }

    private List<String> args(String subcommand, String flag, List<NodeSpec> nodes) {
        var args = new ArrayList<>(List.of(program.get(), subcommand, flag));
        nodes.forEach(node -> args.add(node.name()));
        return args;
    }

    private void makeFolder() {
        try {
            Files.createDirectories(state);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

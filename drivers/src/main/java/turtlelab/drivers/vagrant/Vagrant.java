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
import turtlelab.drivers.api.MachineLost;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.api.Tools;
import turtlelab.drivers.exec.Command;
import turtlelab.drivers.exec.CommandFailed;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.Output;
import turtlelab.drivers.exec.Shell;
import turtlelab.drivers.local.PidFile;
import turtlelab.join.base.Clock;
import turtlelab.join.base.Deadline;

/**
 * A wrapper that runs {@code vagrant} in the Vagrantfile's directory. Every call takes seconds.
 */
final class Vagrant {

    private static final int LAST_LINES = 20;
    private static final Duration CLEANING_UP = Duration.ofMinutes(2);
    private static final Duration PAUSE = Duration.ofMillis(50);

    private final Path state;
    private final Path folder;
    private final String program;
    private final Shell shell = new LocalShell(Duration.ofMinutes(5));
    private final SshAccess ssh;

    /**
 * Finds the Vagrantfile from the state directory, and the programs from the environment.
 */
    Vagrant(Path state, Map<String, String> environment) {
        this.state = state;
        this.program = Tools.find(environment, "vagrant");
        this.folder = folderOf(Optional.ofNullable(state.getParent()).orElse(state));
        this.ssh =
                new SshAccess(
                        state, machines(), Tools.find(environment, "ssh"), this::askForSshConfig);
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

    /**
 * Queries one machine: a query for all fails at the first that is not running.
 */
    private String askForSshConfig(NodeSpec node) {
        if (machines().variables().isPresent()) {
            // Our Vagrantfile writes it at boot. A query would contend with a running `vagrant up`.
            throw new MachineLost(
                    "the machine %s does not run: `labctl up` boots it".formatted(node.name()));
        }
        var output = shell.run(Command.of(program, "ssh-config", node.name()).in(folder));
        if (!output.out().contains("Host ")) {
            throw new MachineLost(
                    "the machine %s does not run: `labctl up` boots it. vagrant says: "
                                    .formatted(node.name())
                            + (output.out() + output.err()).strip());
        }
        return output.out();
    }

    /**
 * Whether any machine exists, even one created outside labctl.
 */
    boolean hasMachines() {
        return !machines().machines().isEmpty();
    }

    /**
 * Boots and provisions these machines, creating the missing ones.
 */
    void up(List<NodeSpec> nodes, Consumer<String> told) {
        makeFolder();
        follow(words("up", "--provision", nodes), told);
        ssh.forget();
    }

    private void follow(List<String> words, Consumer<String> told) {
        var command = Command.of(running().recorded(words)).in(folder);
        var last = new ArrayDeque<String>();
        try {
            int exit =
                    shell.follow(
                            command,
                            line -> {
                                told.accept(line);
                                last.add(line);
                                if (last.size() > LAST_LINES) {
                                    last.remove();
                                }
                            });
            running().forget();
            if (exit != 0) {
                throw new CommandFailed(
                        Command.of(words), new Output(exit, String.join("\n", last), ""));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw interrupted();
        }
    }

    private static LabFailure interrupted() {
        return new LabFailure(
                LabFailure.Kind.UNAVAILABLE,
                "interrupted: `labctl up` resumes, `labctl down` removes what was created");
    }

    /**
 * Removes these machines with their disks. First stops a vagrant process left by a killed labctl: it would keep creating machines, and holds their locks.
 */
    void destroy(List<NodeSpec> nodes) {
        endOfLast();
        nodes.forEach(ssh::hangUp);
        if (hasMachines()) {
            shell.expect(Command.of(words("destroy", "--force", nodes)).in(folder));
        }
        ssh.forget();
    }

    private void endOfLast() {
        for (var signal : List.of("TERM", "KILL")) { // on SIGTERM it cleans up
            var left = running().process();
            if (left.isPresent()) {
                shell.run(Command.of("kill", "-" + signal, "" + left.get().pid()));
                awaitEnd();
            }
        }
        running().forget();
    }

    private void awaitEnd() {
        try {
            Deadline.in(CLEANING_UP, Clock.SYSTEM)
                    .await(PAUSE, () -> running().process().isEmpty());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw interrupted();
        }
    }

    /**
 * The PID file of the current or latest {@code vagrant up}.
 */
    private PidFile running() {
        return new PidFile(state.resolve("vagrant.pid"));
    }

    private List<String> words(String verb, String flag, List<NodeSpec> nodes) {
        var words = new ArrayList<>(List.of(program, verb, flag));
        nodes.forEach(node -> words.add(node.name()));
        return words;
    }

    private void makeFolder() {
        try {
            Files.createDirectories(state);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package turtlelab.labctl.install;

import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import turtlelab.drivers.exec.CommandFailedException;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.exec.ShellOutput;
import turtlelab.labctl.lab.ProgramLocator;

/**
 * Writes what {@code vagrant up} needs into a folder: the Vagrantfile, its scripts and the bundle
 * of programs. The folder refers to nothing outside it, so it can be copied to other hosts.
 */
public record VagrantProjectWriter(ProgramLocator programLocator, Consumer<String> progress) {

    private static final String BUNDLE = "turtlelab.tar.gz";
    private static final List<String> COPIED = List.of("Vagrantfile", "bootstrap");
    private static final LocalShell SHELL = new LocalShell(Duration.ofMinutes(10));

    /**
     * Writes all of it or nothing.
     *
     * @throws LabException when one of the files exists already, or a program is missing
     */
    public void write(Path folder) throws InterruptedException {
        var files = Stream.concat(COPIED.stream(), Stream.of(BUNDLE))
                .map(folder::resolve)
                .toList();
        for (var file : files) {
            if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                throw LabException.refused(
                        "there is a %s already: move it away, or use an empty folder".formatted(file));
            }
        }
        try {
            var checkout = programLocator.project();
            var source = checkout.isPresent() ? build(checkout.get(), folder) : pack(folder);
            COPIED.forEach(name -> copy(source.resolve(name), folder));
        } catch (LabException | InterruptedException e) {
            files.forEach(FileTree::remove);
            throw e;
        }
    }

    /** Copies the checkout's bundle, and returns the folder of its Vagrantfile. */
    private Path build(Path checkout, Path folder) throws InterruptedException {
        var build = ShellCommand.of(checkout.resolve("packaging/bundle").toString());
        int exit = SHELL.follow(build, progress);
        if (exit != 0) {
            throw new CommandFailedException(build, new ShellOutput(exit, "", ""));
        }
        copy(checkout.resolve("packaging/target/bundle").resolve(BUNDLE), folder);
        return checkout;
    }

    /** Bundles the installed programs, and returns the folder of their Vagrantfile. */
    private Path pack(Path folder) {
        var labctl = ProgramLocator.installation()
                .filter(it -> Files.isDirectory(it.resolveSibling("turtled/share")))
                .orElseThrow(() -> LabException.invalid(
                        "the machines need turtled: install or unpack the same release of it beside labctl"));
        progress.accept("packing turtled and labctl for the machines");
        var bundle = folder.resolve(BUNDLE).toAbsolutePath().toString();
        SHELL.expect(ShellCommand.of("tar", "-czf", bundle, "turtled", "labctl").in(labctl.resolveSibling("")));
        return labctl.resolve("share");
    }

    private static void copy(Path from, Path folder) {
        SHELL.expect(ShellCommand.of(
                "cp", "-R", from.toString(), folder.toAbsolutePath().toString()));
    }
}

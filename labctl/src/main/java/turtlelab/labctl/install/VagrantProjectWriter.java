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
    private static final String LABCTL = "labctl";
    private static final List<String> WINDOWS_LAUNCHER = List.of(
            "bin/labctl.cmd",
            "bin/find-java",
            "launcher/command-name",
            "launcher/download-jdk.ps1",
            "launcher/jdk-release",
            "launcher/windows-flags");
    private static final LocalShell SHELL = new LocalShell(Duration.ofMinutes(10));

    /**
     * Writes all of it or nothing.
     *
     * @throws LabException when one of the files exists already, or a program is missing
     */
    public void write(Path folder) throws InterruptedException {
        var files = Stream.concat(COPIED.stream(), Stream.of(BUNDLE, LABCTL))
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
            var jar = checkout.isPresent() ? buildTestRunner(checkout.get()) : findInstalledJar(source);
            writeWindowsLabctl(source.resolve(LABCTL), jar, folder.resolve(LABCTL));
        } catch (LabException | InterruptedException e) {
            files.forEach(FileTree::remove);
            throw e;
        }
    }

    /** Copies the checkout's bundle, and returns the folder of its Vagrantfile. */
    private Path build(Path checkout, Path folder) throws InterruptedException {
        run(ShellCommand.of(checkout.resolve("packaging/bundle").toString()));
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

    private Path buildTestRunner(Path checkout) throws InterruptedException {
        run(ShellCommand.of(checkout.resolve("labctl/launcher/build").toString(), "features"));
        return checkout.resolve("features/target/turtlelab-test.jar");
    }

    /** The test runner's jar contains labctl, but its package is optional. */
    private static Path findInstalledJar(Path share) {
        var runner = share.resolve("../../turtlelab-test/lib/turtlelab-test.jar");
        return Files.exists(runner) ? runner : share.resolveSibling("lib/labctl.jar");
    }

    /** Windows has no package, so the folder brings labctl for cmd, PowerShell and Git Bash. */
    private static void writeWindowsLabctl(Path source, Path jar, Path target) {
        SHELL.expect(ShellCommand.of("mkdir", "-p", target + "/bin", target + "/launcher", target + "/lib"));
        WINDOWS_LAUNCHER.forEach(name -> copy(source.resolve(name), target.resolve(name)));
        copy(source.resolve("launcher/git-bash"), target.resolve("bin/labctl"));
        copy(jar, target.resolve("lib/windows.jar"));
    }

    private void run(ShellCommand build) throws InterruptedException {
        int exit = SHELL.follow(build, progress);
        if (exit != 0) {
            throw new CommandFailedException(build, new ShellOutput(exit, "", ""));
        }
    }

    private static void copy(Path from, Path to) {
        SHELL.expect(
                ShellCommand.of("cp", "-R", from.toString(), to.toAbsolutePath().toString()));
    }
}

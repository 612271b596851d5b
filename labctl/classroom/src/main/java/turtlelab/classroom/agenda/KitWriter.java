package turtlelab.classroom.agenda;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import turtlelab.common.host.HostFiles;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.lab.ProgramLocator;
import turtlelab.labctl.lab.preflight.Diagnostic;

/** A writer of one archive with all that an agenda needs on a Linux machine without a network. */
public record KitWriter(AgendaPlan plan, ProgramLocator programs, Consumer<String> progress) {
    private static final LocalShell SHELL = new LocalShell(Duration.ofMinutes(20));
    private static final String FOLDER = "turtle-lab";

    private static final String LAUNCHER = """
#!/bin/sh
# Runs the kit's labctl, etcdctl or etcdutl, and lets it find the kit's other programs.
kit=$(dirname "$(dirname "$(readlink -f "$0")")")
for tools in "$kit"/tools/*; do PATH=$PATH:$tools; done
exec "$kit/labctl/bin/${0##*/}" "$@"
""";

    private static final String README = """
Unpack the archive on a disk of your own, not on the stick: tar -xzf ARCHIVE
Then, in the folder turtle-lab:

    export PATH=$PWD/bin:$PATH
    labctl doctor --agenda agenda.yaml
    labctl lesson list

To host a class: labctl room serve --host-labs --agenda agenda.yaml --listen ADDRESS
""";

    /** Writes the archive; nothing is left at that path if it fails. */
    public void write(Path archive) throws IOException {
        var problem = new AgendaCheck(plan, programs)
                .examine(1, OptionalLong.empty()).stream()
                        .filter(Diagnostic::isProblem)
                        .findFirst();
        if (problem.isPresent()) {
            throw LabException.refused("the kit would be incomplete: %s, since %s"
                    .formatted(problem.get().what(), problem.get().fix()));
        }
        var stage = Files.createTempDirectory(archive.resolveSibling(""), ".kit");
        try {
            var kit = Files.createDirectory(stage.resolve(FOLDER));
            addOwnPrograms(kit);
            addRealPrograms(kit);
            addMaterial(kit);
            progress.accept("Writing " + archive + " …");
            var partial = stage.resolve("archive");
            SHELL.expect(ShellCommand.of("tar", "-czf", partial.toString(), "-C", stage.toString(), FOLDER));
            Files.move(partial, archive, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            FileTree.remove(stage);
        }
    }

    /** Copies keep their times, or the AOT caches would not match their jars. */
    private void addOwnPrograms(Path kit) throws IOException {
        progress.accept("Collecting labctl, turtled and Java; in a checkout that takes minutes …");
        var installed = ProgramLocator.installation();
        if (installed.isPresent()) {
            SHELL.expect(ShellCommand.of(
                    "cp",
                    "-Rp",
                    installed.get().toString(),
                    installed.get().resolveSibling("turtled").toString(),
                    kit.toString()));
        } else {
            var packaging = programs.project().orElseThrow().resolve("packaging");
            SHELL.expect(ShellCommand.of(packaging.resolve("bundle").toString()));
            SHELL.expect(ShellCommand.of(
                    "tar",
                    "-xzf",
                    packaging.resolve("target/bundle/turtlelab.tar.gz").toString(),
                    "-C",
                    kit.toString()));
        }
        if (Files.notExists(kit.resolve("labctl/runtime"))) {
            throw LabException.unavailable(
                    "this build has no Java runtime to include: write the kit on Linux, with a JDK that has jlink");
        }
        var bin = Files.createDirectory(kit.resolve("bin"));
        HostFiles.makeExecutable(Files.writeString(bin.resolve("labctl"), LAUNCHER));
        for (var name : List.of("etcdctl", "etcdutl")) {
            Files.createSymbolicLink(bin.resolve(name), Path.of("labctl"));
        }
    }

    /** Programs that share a folder here share one there, in the order in which they are needed. */
    private void addRealPrograms(Path kit) throws IOException {
        var folders = new ArrayList<Path>();
        for (var program : plan.entries().stream()
                .flatMap(it -> it.programs(programs).stream())
                .flatMap(it -> it.realPrograms().stream())
                .distinct()
                .toList()) {
            var home = program.resolveSibling("");
            if (!folders.contains(home)) {
                folders.add(home);
            }
            progress.accept("Adding " + program);
            var target = Files.createDirectories(kit.resolve("tools/" + (folders.indexOf(home) + 1)));
            Files.copy(program, target.resolve(program.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    private void addMaterial(Path kit) throws IOException {
        Files.writeString(kit.resolve("README"), README);
        Files.writeString(kit.resolve(LabFile.NAME), "nodes: 3\n");
        Files.writeString(kit.resolve("agenda.yaml"), plan.text());
        Files.writeString(kit.resolve("handout.html"), new HandoutWriter(plan, false).render());
        if (plan.pack().isPresent()) {
            Files.copy(plan.pack().get(), kit.resolve(plan.agenda().pack().orElseThrow()));
        }
    }
}

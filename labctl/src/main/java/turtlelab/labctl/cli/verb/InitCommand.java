package turtlelab.labctl.cli.verb;

import static java.nio.file.StandardOpenOption.CREATE_NEW;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.drivers.Drivers;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.drivers.vagrant.VagrantDriver;
import turtlelab.join.base.Reason;
import turtlelab.labctl.cli.open.ExitCodes;
import turtlelab.labctl.cli.open.NodeCount;
import turtlelab.labctl.cli.open.ThisRun;
import turtlelab.labctl.install.VagrantProjectWriter;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.NewLabFile;

/** {@code labctl init}. */
@Command(
        name = "init",
        header = "Write a lab.yaml here, with a comment for each thing to change.",
        description =
                "A lab needs no file: without one `labctl up` creates three turtles. If a lab.yaml exists, it is left unchanged and the exit code is 2.",
        footer = {
            "%nExamples:",
            "  labctl init",
            "  labctl init --nodes 5",
            "  labctl init --driver vagrant"
        })
public final class InitCommand implements Callable<Integer> {

    private static final String NOW = "%s is written: `labctl up` creates its lab.";
    private static final String MACHINES =
            "%s and a Vagrantfile are written: run `vagrant up`, then `labctl start`.";
    private static final String LATER =
            "%s is written. It takes effect after `labctl down`: the existing lab is unchanged.";

    @Mixin private final ThisRun run = new ThisRun();
    @Mixin private final NodeCount count = new NodeCount();

    @Option(
            names = "--driver",
            paramLabel = "NAME",
            description =
                    "Where nodes run. For vagrant, the folder also gets a Vagrantfile and everything that the machines install.")
    private Optional<String> driver = Optional.empty();

    @Override
    public Integer call() throws InterruptedException {
        var session = run.session();
        int nodes = count.value().orElseGet(() -> LabFile.usual().nodes().size());
        var file = session.folder().resolve(LabFile.NAME);
        driver.flatMap(it -> Drivers.lacking(it, session.environment()))
                .ifPresent(session.streams().err()::println);
        boolean isVagrant = driver.filter(VagrantDriver.NAME::equals).isPresent();
        if (isVagrant && !LabFile.isThere(file)) {
            new VagrantProjectWriter(
                            session.surroundings().programs(), session.streams().err()::println)
                    .write(session.folder());
        }
        write(file, driver.map(it -> NewLabFile.text(nodes, it)).orElse(NewLabFile.text(nodes)));
        boolean isRaised = LabFolder.beside(file, session.seat()).isRecorded();
        var next = isVagrant ? MACHINES : NOW;
        run.print((isRaised ? LATER : next).formatted(file));
        return ExitCodes.OK;
    }

    private static void write(Path file, String text) {
        try {
            Files.writeString(file, text, CREATE_NEW);
        } catch (FileAlreadyExistsException e) {
            throw new LabFailure(
                    LabFailure.Kind.REFUSED,
                    "there is a %s already; it stays as it is".formatted(file),
                    e);
        } catch (IOException e) {
            throw new LabFailure(
                    LabFailure.Kind.CONFIGURATION,
                    "cannot write %s: %s".formatted(file, Reason.of(e)),
                    e);
        }
    }
}

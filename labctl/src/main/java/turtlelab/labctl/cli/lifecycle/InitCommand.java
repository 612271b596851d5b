package turtlelab.labctl.cli.lifecycle;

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
import turtlelab.common.base.IoErrors;
import turtlelab.drivers.Drivers;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.vagrant.VagrantDriver;
import turtlelab.labctl.cli.support.NodeCountOption;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.install.VagrantProjectWriter;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.lab.LabFileTemplate;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl init}. */
@Command(
        name = "init",
        header = "Write a commented lab.yaml into the current folder.",
        description = "A lab needs no file: without one `labctl up` creates three turtles."
                + " If a lab.yaml exists, it is left unchanged and the exit code is 2.",
        footer = {"%nExamples:", "  labctl init", "  labctl init --nodes 5", "  labctl init --driver vagrant"})
public final class InitCommand implements Callable<Integer> {

    private static final String NOW = "%s is written: `labctl up` creates its lab.";
    private static final String MACHINES = "%s and a Vagrantfile are written: run `vagrant up`, then `labctl start`.";
    private static final String LATER =
            "%s is written. It takes effect after `labctl down`: the existing lab is unchanged.";

    @Mixin
    private final SessionMixin run = new SessionMixin();

    @Mixin
    private final NodeCountOption count = new NodeCountOption();

    @Option(
            names = "--driver",
            paramLabel = "NAME",
            description = "Where nodes run."
                    + " For vagrant, the folder also gets a Vagrantfile and everything that the machines install.")
    private Optional<String> driver = Optional.empty();

    @Override
    public Integer call() throws InterruptedException {
        var session = run.session();
        int nodes = count.value().orElseGet(() -> LabFile.defaults().nodes().size());
        var file = session.folder().resolve(LabFile.NAME);
        driver.flatMap(it -> Drivers.unmetRequirement(it, session.environment()))
                .ifPresent(session.streams().err()::println);
        boolean isVagrant = driver.filter(VagrantDriver.NAME::equals).isPresent();
        if (isVagrant && !LabFile.exists(file)) {
            new VagrantProjectWriter(
                            session.context().programLocator(),
                            session.streams().err()::println)
                    .write(session.folder());
        }
        write(file, driver.map(it -> LabFileTemplate.text(nodes, it)).orElse(LabFileTemplate.text(nodes)));
        boolean labExists = LabFolder.beside(file, session.seat()).isRecorded();
        var next = isVagrant ? MACHINES : NOW;
        run.print((labExists ? LATER : next).formatted(file));
        return ExitCodes.OK;
    }

    private static void write(Path file, String text) {
        try {
            Files.writeString(file, text, CREATE_NEW);
        } catch (FileAlreadyExistsException e) {
            throw new LabException(
                    LabException.Kind.REFUSED, "there is a %s already; it stays as it is".formatted(file), e);
        } catch (IOException e) {
            throw new LabException(
                    LabException.Kind.CONFIGURATION, "cannot write %s: %s".formatted(file, IoErrors.describe(e)), e);
        }
    }
}

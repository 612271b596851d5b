package turtlelab.labctl.stage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.join.base.Clock;
import turtlelab.join.base.RecordingClock;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.Lab;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Ports;
import turtlelab.labctl.lab.ProgramLocator;

/** Labs for tests, on loopback addresses of their own. */
public final class TestLabs {

    private TestLabs() {}

    /**
 * Three turtles with the etcd engine on 127.2.NET.2 to 4.
 */
    public static Lab threeTurtles(int net) {
        return new Lab(
                "local", Engine.ETCD, "etcd-cluster", "256m", Ports.STANDARD, "box", nodes(net, 3));
    }

    /**
 * This many turtles, on loopback addresses of this net.
 */
    public static List<NodeSpec> nodes(int net, int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(
                        i ->
                                new NodeSpec(
                                        "turtle" + i,
                                        "127.2.%d.%d".formatted(net, i + 1),
                                        "10.0.0." + (i + 1)))
                .toList();
    }

    /**
 * Writes a lab.yaml with this many turtles, for runs of labctl in this folder.
 */
    public static void writeFile(Path folder, int net, int count) throws IOException {
        var text = new StringBuilder("driver: recording%nengine: etcd%nnodes:%n".formatted());
        for (var node : nodes(net, count)) {
            text.append(
                    "  - { name: %s, local: %s, vm: %s }%n"
                            .formatted(node.name(), node.local(), node.vm()));
        }
        Files.writeString(folder.resolve("lab.yaml"), text);
    }

    /**
 * A lab with a recording driver and a manual clock, with its files in this folder.
 */
    public static LiveLab live(Lab lab, RecordingDriver driver, Path folder) {
        var state = new LabFolder(folder.resolve(".lab"));
        return new LiveLab(lab, state, driver, surroundings(folder));
    }

    /**
 * An environment with a placeholder etcd, which never runs, and a clock that never blocks.
 */
    public static LiveLab.HostContext surroundings(Path folder) {
        return surroundings(folder, new RecordingClock());
    }

    /**
 * An environment with a placeholder etcd, which never runs, and this clock.
 */
    public static LiveLab.HostContext surroundings(Path folder, Clock time) {
        try {
            var bin = Files.createDirectories(folder.resolve("bin"));
            var etcd = bin.resolve("etcd");
            Files.writeString(etcd, "");
            Files.setPosixFilePermissions(etcd, PosixFilePermissions.fromString("rwxr-xr-x"));
            var programLocator = new ProgramLocator(Optional.empty(), List.of(bin));
            return new LiveLab.HostContext(programLocator, time);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package turtlelab.drivers.docker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** A fake podman or docker that supports the commands the driver uses. */
final class FakeContainerCli {

    private FakeContainerCli() {}

    /** Installs it in this directory under this name, with the node image present. */
    static void install(Path bin, String name) throws IOException {
        try (var script = FakeContainerCli.class.getResourceAsStream("podman")) {
            var program = Files.createDirectories(bin).resolve(name);
            Files.copy(script, program);
            Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        Files.writeString(bin.resolve("image"), "");
    }
}

package turtlelab.drivers.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import turtlelab.drivers.exec.ShellCommand;

/** A script of {@code bootstrap/} as a command. The command carries the text, since machines do not keep the file. */
final class GuestScript {
    private GuestScript() {}

    static ShellCommand command(String name, String... args) {
        try (var script = Objects.requireNonNull(GuestScript.class.getResourceAsStream(name), name)) {
            var all = new ArrayList<>(List.of("/bin/sh", "-c", new String(script.readAllBytes(), UTF_8)));
            if (args.length > 0) {
                all.add(name);
                all.addAll(List.of(args));
            }
            return ShellCommand.of(all);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

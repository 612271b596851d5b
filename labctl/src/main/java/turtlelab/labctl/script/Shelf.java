package turtlelab.labctl.script;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.base.SavedText;
import turtlelab.labctl.fault.kind.Misspoken;

/**
 * A loader that finds a script among the built-in ones, or else in a file.
 */
public record Shelf(Path folder) {

    private static final List<String> SHIPPED =
            List.of(
                    "leader-dies",
                    "quorum-lost",
                    "kill-all",
                    "power-cut",
                    "lost-disk",
                    "split-brain",
                    "deaf-leader",
                    "broken-switch",
                    "loose-cable",
                    "far-apart",
                    "long-pause",
                    "slow-disk",
                    "full-disk",
                    "clock-skew",
                    "stale-reads",
                    "paused-lock-holder");

    private static final Map<String, String> ALIASES =
            Map.of("clocks-apart", "clock-skew", "sleepy-holder", "paused-lock-holder");

    public List<Script> shipped() {
        return SHIPPED.stream().map(this::script).toList();
    }

    public Script script(String name) {
        return ScriptText.read(name, text(name));
    }

    public String text(String given) {
        var name = ALIASES.getOrDefault(given, given);
        try {
            if (SHIPPED.contains(name)) {
                try (var in =
                        Objects.requireNonNull(Shelf.class.getResourceAsStream(name + ".yaml"))) {
                    return new String(in.readAllBytes(), UTF_8);
                }
            }
            var file = folder.resolve(name);
            if (Files.notExists(file) && name.matches("[\\w-]+")) {
                Misspoken.oneOf(
                        "script",
                        name,
                        Stream.concat(Stream.of(RandomScript.NAME), SHIPPED.stream()).toList());
            }
            return SavedText.read(file).text();
        } catch (IOException e) {
            throw new LabFailure(LabFailure.Kind.CONFIGURATION, String.valueOf(e.getMessage()), e);
        }
    }
}

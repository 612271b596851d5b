package turtlelab.labctl.fault.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import turtlelab.common.base.DecodedText;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fault.model.InvalidFaultException;

/** A loader that finds a script among the built-in ones, or else in a file. */
public record ScriptCatalog(Path folder) {

    private static final List<String> BUILT_IN = List.of(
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

    public List<FaultScript> builtIn() {
        return BUILT_IN.stream().map(this::script).toList();
    }

    public FaultScript script(String name) {
        return ScriptParser.parse(name, text(name));
    }

    public String text(String given) {
        var name = ALIASES.getOrDefault(given, given);
        try {
            if (BUILT_IN.contains(name)) {
                try (var in = Objects.requireNonNull(ScriptCatalog.class.getResourceAsStream(name + ".yaml"))) {
                    return new String(in.readAllBytes(), UTF_8);
                }
            }
            var file = folder.resolve(name);
            if (Files.notExists(file) && name.matches("[\\w-]+")) {
                InvalidFaultException.oneOf(
                        "script",
                        name,
                        Stream.concat(Stream.of(RandomScript.NAME), BUILT_IN.stream())
                                .toList());
            }
            return DecodedText.read(file).text();
        } catch (IOException e) {
            throw new LabException(LabException.Kind.CONFIGURATION, String.valueOf(e.getMessage()), e);
        }
    }
}

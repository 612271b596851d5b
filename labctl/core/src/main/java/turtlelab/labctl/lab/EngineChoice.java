package turtlelab.labctl.lab;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.tools.ToolVersion;

/**
 * An engine as the user names it: {@code turtled}, {@code etcd} or {@code etcd@3.6}.
 *
 * @param binary the name with its version; empty without one
 */
public record EngineChoice(Engine engine, Optional<String> binary) {
    public static final EngineChoice TURTLED = of(Engine.TURTLED);

    public static EngineChoice of(Engine engine) {
        return new EngineChoice(engine, Optional.empty());
    }

    /**
     * Parses a name.
     *
     * @throws LabException if it is none
     */
    public static EngineChoice parse(String text) {
        var name = text.toLowerCase(Locale.ROOT);
        if (ToolVersion.namesEtcd(name)) {
            return new EngineChoice(
                    Engine.ETCD, Optional.of(ToolVersion.parse(name).toString()));
        }
        return Stream.of(Engine.values())
                .filter(it -> it.id().equals(name))
                .findFirst()
                .map(EngineChoice::of)
                .orElseThrow(() -> LabException.invalid(
                        "expected one of [turtled, etcd] or etcd@VERSION, but was '%s'".formatted(text)));
    }

    /** The lab with this engine, and this version on all nodes. */
    public LabSpec applyTo(LabSpec lab) {
        return binary.map(it -> lab.withBinary(lab.nodes(), it)).orElse(lab).withEngine(engine);
    }

    @Override
    public String toString() {
        return binary.orElse(engine.id());
    }
}

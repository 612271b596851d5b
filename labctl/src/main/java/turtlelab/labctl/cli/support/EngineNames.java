package turtlelab.labctl.cli.support;

import java.util.Iterator;
import java.util.stream.Stream;
import picocli.CommandLine;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.EngineChoice;

/** The values of {@code --engine}, for picocli. */
final class EngineNames implements CommandLine.ITypeConverter<EngineChoice>, Iterable<String> {
    @Override
    public EngineChoice convert(String text) {
        try {
            return EngineChoice.parse(text);
        } catch (LabException e) {
            throw new CommandLine.TypeConversionException(e.getMessage());
        }
    }

    @Override
    public Iterator<String> iterator() {
        return Stream.of(Engine.values()).map(Engine::id).iterator();
    }
}

package turtlelab.drivers.yaml;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import turtlelab.common.base.DecodedText;
import turtlelab.common.yaml.YamlLineException;
import turtlelab.common.yaml.YamlTree;
import turtlelab.common.yaml.YamlTreeReader;
import turtlelab.drivers.exec.LabException;

/**
 * A user-written YAML file. Every error is reported as one sentence with the file, line and key,
 * never as a library's message.
 */
public final class YamlFile {

    /** Rejects unknown keys by default. */
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
            .build();

    private final String name;
    private final YamlTree tree;

    private YamlFile(String name, YamlTree tree) {
        this.name = name;
        this.tree = tree;
    }

    /**
     * Reads a file.
     *
     * @throws LabException if it is unreadable or not valid YAML
     */
    public static YamlFile read(Path file) {
        try {
            return of(file.toString(), DecodedText.read(file));
        } catch (DecodedText.UnreadableException e) {
            throw new LabException(LabException.Kind.CONFIGURATION, String.valueOf(e.getMessage()), e);
        }
    }

    /** Like {@link #read}, from a text; the name is used in messages. */
    public static YamlFile of(String name, DecodedText text) {
        try {
            return new YamlFile(name, YamlTreeReader.read(text, YamlTreeReader.Aliases.REFUSED));
        } catch (YamlLineException e) {
            throw configError(name, e.line(), String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Expands a value's shorthand before the file is bound with {@link #as}.
     *
     * @param change may throw an {@link IllegalArgumentException} that describes the error
     */
    public YamlFile expand(String key, UnaryOperator<JsonNode> change) {
        var value = tree.root().get(key);
        if (value == null || value.isNull()) {
            return this;
        }
        try {
            tree.root().set(key, change.apply(value));
            return this;
        } catch (IllegalArgumentException e) {
            throw configError(name, tree.lineOf(key), key + ": " + e.getMessage(), e);
        }
    }

    /**
     * Binds the file to a class and converts the result.
     *
     * @param schema declares the allowed keys
     * @param converter may throw an {@link IllegalArgumentException} that begins with the key:
     *     {@code heap: 'lots' is not a size}
     * @throws LabException on unknown keys or invalid values
     */
    public <F, T> T as(Class<F> schema, Function<F, T> converter) {
        try {
            return converter.apply(MAPPER.treeToValue(tree.root(), schema));
        } catch (JsonProcessingException e) {
            var error = YamlBindingError.of(e);
            throw configError(name, tree.lineOf(error.keyPath()), error.message(), e);
        } catch (IllegalArgumentException e) {
            var message = String.valueOf(e.getMessage());
            throw configError(name, tree.lineOf(message.replaceFirst("(?s): .*", "")), message, e);
        }
    }

    private static LabException configError(String name, int line, String message, Exception e) {
        var location = line <= 0 ? name : name + ":" + line;
        return new LabException(LabException.Kind.CONFIGURATION, location + ": " + message, e);
    }
}

package turtlelab.drivers.yaml;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.base.SavedText;
import turtlelab.join.yaml.Mistake;
import turtlelab.join.yaml.TreeReader;
import turtlelab.join.yaml.YamlTree;

/**
 * A user-written YAML file. Every error is reported as one sentence with the file, line and key, never as a library's message.
 */
public final class YamlFile {

    /**
 * Rejects unknown keys by default.
 */
    private static final JsonMapper FORMS =
            JsonMapper.builder().enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS).build();

    private final String name;
    private final YamlTree tree;

    private YamlFile(String name, YamlTree tree) {
        this.name = name;
        this.tree = tree;
    }

    /**
 * Reads a file.
 * @throws LabFailure if it is unreadable or not valid YAML
 */
    public static YamlFile read(Path file) {
        try {
            return of(file.toString(), SavedText.read(file));
        } catch (SavedText.Unreadable e) {
            throw new LabFailure(LabFailure.Kind.CONFIGURATION, String.valueOf(e.getMessage()), e);
        }
    }

    /**
 * Like {@link #read}, from a text; the name is used in messages.
 */
    public static YamlFile of(String name, SavedText text) {
        try {
            return new YamlFile(name, TreeReader.read(text, TreeReader.Aliases.REFUSED));
        } catch (Mistake e) {
            throw wrong(name, e.line(), String.valueOf(e.getMessage()), e);
        }
    }

    /**
 * Expands a value's shorthand before the file is bound with {@link #as}.
 * @param change may throw an {@link IllegalArgumentException} that describes the error
 */
    public YamlFile writtenOut(String key, UnaryOperator<JsonNode> change) {
        var value = tree.root().get(key);
        if (value == null || value.isNull()) {
            return this;
        }
        try {
            tree.root().set(key, change.apply(value));
            return this;
        } catch (IllegalArgumentException e) {
            throw wrong(name, tree.lineOf(key), key + ": " + e.getMessage(), e);
        }
    }

    /**
 * Binds the file to a class and converts the result.
 * @param form declares the allowed keys
 * @param meaning may throw an {@link IllegalArgumentException} that begins with the key: {@code heap: 'lots' is not a size}
 * @throws LabFailure on unknown keys or invalid values
 */
    public <F, T> T as(Class<F> form, Function<F, T> meaning) {
        try {
            return meaning.apply(FORMS.treeToValue(tree.root(), form));
        } catch (JsonProcessingException e) {
            var misfit = Misfit.of(e);
            throw wrong(name, tree.lineOf(misfit.place()), misfit.what(), e);
        } catch (IllegalArgumentException e) {
            var what = String.valueOf(e.getMessage());
            throw wrong(name, tree.lineOf(what.replaceFirst("(?s): .*", "")), what, e);
        }
    }

    private static LabFailure wrong(String name, int line, String what, Exception e) {
        var place = line <= 0 ? name : name + ":" + line;
        return new LabFailure(LabFailure.Kind.CONFIGURATION, place + ": " + what, e);
    }
}

package turtlelab.labctl.lab;

import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import turtlelab.common.base.DecodedText;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.yaml.YamlFile;
import turtlelab.labctl.setting.LabSettings;
import turtlelab.labctl.tools.ToolVersion;

/** A parser of {@code lab.yaml}. Errors name the line and the key. */
public final class LabFile {

    /** The default file name. */
    public static final String NAME = "lab.yaml";

    private static final String MISNAMED = "(?i)lab\\.ya?ml(\\.txt)?";

    private LabFile() {}

    /** The default lab of three turtles. */
    public static LabSpec defaults() {
        return new Draft(null, null, null, null, null, null, null, LabSettings.NONE, null, null).spec();
    }

    /** Whether there is such a file, readable or not. */
    public static boolean exists(Path file) {
        return Files.exists(file, LinkOption.NOFOLLOW_LINKS);
    }

    /** Finds a misnamed variant of the missing file, such as lab.yaml.txt. */
    public static Optional<Path> misnamed(Path file) {
        var folder = file.toAbsolutePath().resolveSibling("");
        try (var files = Files.list(folder)) {
            return files.filter(it -> folder.relativize(it).toString().matches(MISNAMED))
                    .findFirst();
        } catch (IOException _) { // the directory is unreadable
            return Optional.empty();
        }
    }

    /**
     * The lab that the file describes.
     *
     * @throws LabException when it cannot be read or describes no lab
     */
    public static LabSpec read(Path file) {
        if (!exists(file)) {
            throw LabException.invalid(
                    "there is no %s: `labctl init` writes a lab.yaml, --lab FILE names another file".formatted(file));
        }
        return toSpec(YamlFile.read(file));
    }

    /** Like {@link #read}, but from a text; the name is used in messages. */
    static LabSpec parse(String name, String text) {
        return toSpec(YamlFile.of(name, new DecodedText(text, true)));
    }

    private static LabSpec toSpec(YamlFile file) {
        return file.expand("nodes", NodeDraft::expand).as(Draft.class, Draft::spec);
    }

    /** The file's schema; omitted keys have defaults. */
    record Draft(
            @Nullable String driver,
            @Nullable String engine,
            @Nullable String token,
            @Nullable String heap,
            @Nullable Ports ports,
            @Nullable BoxSource box,
            @Nullable List<NodeDraft> nodes,
            LabSettings settings,
            @Nullable Boolean tls,
            @Nullable String binary) {

        LabSpec spec() {
            var drafts = requireNonNullElse(nodes, NodeDraft.THREE);
            var specs = NodeDraft.nodes(drafts);
            var choice = Optional.ofNullable(engine).map(Draft::parseEngine);
            var version = choice.flatMap(EngineChoice::binary);
            if (version.isPresent() && binary != null && !version.get().equals(binary)) {
                throw new IllegalArgumentException(
                        "binary: the engine %s names a program too: leave one out".formatted(engine));
            }
            var binaries = new HashMap<String, String>();
            binaries.compute(LabSpec.ALL_NODES, (_, _) -> version.orElse(binary));
            for (int i = 0; i < specs.size(); i++) {
                var own = drafts.get(i).binary();
                binaries.compute(specs.get(i).name(), (_, _) -> own);
            }
            return new LabSpec(
                    requireNonNullElse(driver, "local"),
                    choice.map(EngineChoice::engine).orElse(binaries.isEmpty() ? Engine.TURTLED : Engine.ETCD),
                    requireNonNullElse(token, "etcd-cluster"),
                    requireNonNullElse(heap, "256m"),
                    requireNonNullElse(ports, Ports.STANDARD),
                    requireNonNullElse(box, BoxSource.DEFAULT),
                    specs,
                    all(drafts, specs),
                    requireNonNullElse(tls, false),
                    binaries);
        }

        private static EngineChoice parseEngine(String text) {
            try {
                return EngineChoice.parse(text.strip());
            } catch (LabException e) {
                var why = ToolVersion.namesEtcd(text)
                        ? e.getMessage()
                        : "'%s' is not valid: use turtled or etcd, or etcd@VERSION".formatted(text);
                throw new IllegalArgumentException("engine: " + why, e);
            }
        }

        /** The lab-wide settings, overridden by those of each node. */
        private LabSettings all(List<NodeDraft> drafts, List<NodeSpec> specs) {
            var all = settings;
            for (int i = 0; i < specs.size(); i++) {
                all = all.with(specs.get(i).name(), drafts.get(i).settings());
            }
            return all;
        }
    }
}

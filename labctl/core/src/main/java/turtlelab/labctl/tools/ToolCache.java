package turtlelab.labctl.tools;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.drivers.exec.FileTree;

/** The user's folder of installed releases, each in a folder such as {@code etcd-3.5.30}. */
public record ToolCache(Path path) {
    private static final Comparator<ToolVersion> NEWEST_FIRST =
            Comparator.comparing(ToolVersion::tool).thenComparing(ToolCache::sortKey, Comparator.reverseOrder());

    /** The folder beside that of the downloaded JDK. */
    public static ToolCache of(Map<String, String> environment) {
        var chosen = environment.getOrDefault("XDG_CACHE_HOME", "");
        var home = environment.getOrDefault("HOME", System.getProperty("user.home"));
        return new ToolCache(
                (chosen.startsWith("/") ? Path.of(chosen) : Path.of(home, ".cache")).resolve("turtlelab/tools"));
    }

    /** The cache of the releases for this platform. Those that the host cannot run are kept apart. */
    public ToolCache forPlatform(Platform platform) {
        return platform.isHost() ? this : new ToolCache(path.resolve(platform.toString()));
    }

    /** The installed releases, the newest of each tool first. */
    public List<ToolVersion> list() {
        var installed = new ArrayList<ToolVersion>();
        for (var name : Objects.requireNonNullElse(path.toFile().list(), new String[0])) {
            if (name.matches("(etcd|kubernetes)-\\d{1,3}(\\.\\d{1,3}){2}")) {
                installed.add(ToolVersion.parseName(name.replace('-', '@')));
            }
        }
        installed.removeIf(it -> !it.isSupported());
        installed.sort(NEWEST_FIRST);
        return installed;
    }

    /** The installed releases that this name includes, the newest first. */
    public List<ToolVersion> find(ToolVersion wanted) {
        return list().stream()
                .filter(it -> it.tool() == wanted.tool() && wanted.includes(it.version()))
                .toList();
    }

    /** The folder with the programs of an exact release. */
    public Path folder(ToolVersion release) {
        return path.resolve(release.tool() + "-" + release.version());
    }

    /** Renames it first, so that an interruption leaves no part of it installed. */
    public void remove(ToolVersion release) throws IOException {
        var trash = path.resolve(".removed-" + folder(release).getFileName());
        FileTree.remove(trash);
        Files.move(folder(release), trash);
        FileTree.remove(trash);
    }

    private static String sortKey(ToolVersion release) {
        return Stream.of(release.version().split("\\.", -1))
                .map("%3s"::formatted)
                .collect(Collectors.joining());
    }
}

package turtlelab.system.transcript;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import turtlelab.labctl.lab.ProgramLocator;
import turtlelab.labctl.tools.ToolCache;
import turtlelab.labctl.tools.ToolVersion;

/**
 * The releases of etcd that a page names, as a reader without etcd gets them. A name such as {@code etcd@3.4} accepts
 * any installed patch version, so the etcd of the test's host would hide what that name downloads.
 */
record NamedReleases(List<ToolVersion> releases) {
    private static final Pattern NAME = Pattern.compile("etcd@\\d+(\\.\\d+)+");

    static NamedReleases in(String text) {
        var names = NAME.matcher(text).results().map(MatchResult::group);
        return new NamedReleases(
                names.map(it -> ToolVersion.parse(it).toRelease()).distinct().toList());
    }

    /** Changes the environment so that no etcd is on its PATH, and its cache has only these releases of the host. */
    void isolate(Map<String, String> environment, Path folder) throws IOException {
        var host = ProgramLocator.ofThisMachine(environment);
        var hostCache = ToolCache.of(environment).path();
        environment.put("XDG_CACHE_HOME", folder.toString());
        environment.put("TURTLE_TOOLS_DOWNLOAD", "no");
        var cache = ToolCache.of(environment);
        linkSiblings(hostCache, cache.path().resolveSibling("")); // a downloaded JDK is among them
        for (var release : releases) {
            var etcd = host.find(release);
            if (etcd.isPresent()) {
                linkPrograms(etcd.get(), cache.folder(release));
            }
        }

        var path = new ArrayList<String>();
        for (var entry : environment.getOrDefault("PATH", "").split(File.pathSeparator, -1)) {
            var etcd = Path.of(entry, "etcd").toAbsolutePath();
            if (Files.exists(etcd)) {
                var others = folder.resolve("path-" + path.size());
                linkSiblings(etcd, others);
                path.add(others.toString());
            } else {
                path.add(entry);
            }
        }
        environment.put("PATH", String.join(File.pathSeparator, path));
    }

    private static void linkPrograms(Path etcd, Path target) throws IOException {
        Files.createDirectories(target);
        for (var name : List.of("etcd", "etcdctl", "etcdutl")) {
            if (Files.exists(etcd.resolveSibling(name))) {
                Files.createSymbolicLink(target.resolve(name), etcd.resolveSibling(name));
            }
        }
    }

    private static void linkSiblings(Path omitted, Path target) throws IOException {
        Files.createDirectories(target);
        for (var name :
                Objects.requireNonNullElse(omitted.resolveSibling("").toFile().list(), new String[0])) {
            if (!omitted.endsWith(name)) {
                Files.createSymbolicLink(target.resolve(name), omitted.resolveSibling(name));
            }
        }
    }
}

package turtlelab.summary;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** The {@code NAME=VALUE} arguments by which a POM describes the running build. */
record BuildArguments(Map<String, String> values) {

    /** Maven prints each of {@code session.projects} as {@code MavenProject: COORDINATES @ FOLDER/pom.xml}. */
    private static final Pattern MODULE = Pattern.compile(" @ (.+?)[/\\\\]pom\\.xml");

    static BuildArguments parse(String... args) {
        var values = new HashMap<String, String>();
        for (var arg : args) {
            var parts = arg.split("=", 2);
            values.put(parts[0], parts[1]);
        }
        return new BuildArguments(values);
    }

    String get(String name) {
        return Objects.requireNonNull(values.get(name), name);
    }

    /** The folders of the modules in this build, which {@code -pl} may have narrowed. */
    List<Path> modules() {
        return MODULE.matcher(get("projects"))
                .results()
                .map(it -> Path.of(it.group(1)))
                .toList();
    }

    /** Whether the calling module is the last with tests. {@code -pl features} ends a build before system-tests. */
    boolean isInLastTestedModule() {
        var module = Path.of(get("module"));
        var last = module.resolveSibling("system-tests");
        return module.equals(last) || !modules().contains(last);
    }
}

package turtlelab.node.house;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toSet;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The rule that every package has a package-info.java. */
final class PackageRules {

    private static final String PURPOSE = "package-info.java";

    private PackageRules() {}

    /**
 * A test package may rely on the package-info of the main package with the same name.
 */
    static List<Finding> introduced(List<Source> sources) {
        var introduced =
                sources.stream()
                        .filter(PackageRules::isPurpose)
                        .map(source -> nameOf(source.path().getParent()))
                        .collect(toSet());
        return packages(sources).keySet().stream()
                .filter(folder -> !introduced.contains(nameOf(folder)))
                .map(folder -> new Finding(folder, 1, "no " + PURPOSE))
                .toList();
    }

    private static boolean isPurpose(Source source) {
        return source.name().equals(PURPOSE);
    }

    private static Map<Path, List<Source>> packages(List<Source> sources) {
        return sources.stream()
                .filter(Source::isJava)
                .filter(source -> source.has("src/main/java") || source.has("src/test/java"))
                .collect(groupingBy(source -> source.path().getParent(), TreeMap::new, toList()));
    }

    private static String nameOf(Path folder) {
        return folder.toString().replaceFirst(".*src.(?:main|test).java.", "");
    }
}

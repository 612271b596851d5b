package turtlelab.system.rules;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toSet;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The rule that every package has a package-info.java. */
final class PackageRules {

    private static final String PACKAGE_INFO = "package-info.java";

    private PackageRules() {}

    /** A test package may rely on the package-info of the main package with the same name. */
    static List<RuleViolation> documented(List<SourceFile> sources) {
        var documented = sources.stream()
                .filter(PackageRules::isPackageInfo)
                .map(source -> nameOf(source.path().getParent()))
                .collect(toSet());
        return packages(sources).keySet().stream()
                .filter(folder -> !documented.contains(nameOf(folder)))
                .map(folder -> new RuleViolation(folder, 1, "no " + PACKAGE_INFO))
                .toList();
    }

    private static boolean isPackageInfo(SourceFile source) {
        return source.name().equals(PACKAGE_INFO);
    }

    private static Map<Path, List<SourceFile>> packages(List<SourceFile> sources) {
        return sources.stream()
                .filter(SourceFile::isJava)
                .filter(source -> source.has("src/main/java") || source.has("src/test/java"))
                .collect(groupingBy(source -> source.path().getParent(), TreeMap::new, toList()));
    }

    private static String nameOf(Path folder) {
        return folder.toString().replaceFirst(".*src.(?:main|test).java.", "");
    }
}

package turtlelab.common.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;

/**
 * The package layers of a module, top-down. A layer may use those below it; packages in one layer
 * must not use each other.
 *
 * @param module the root package, with a trailing dot
 */
public record PackageLayers(String module, JavaClasses classes, List<List<String>> topDown) {

    /** The layers of the module under test. */
    @SafeVarargs
    @SuppressWarnings("varargs") // the array is only read
    public static PackageLayers of(String module, List<String>... topDown) {
        // By folder: a search by package would list every class of Java and the libraries.
        var classes = new ClassFileImporter().importPath("target/classes");
        return new PackageLayers(module, classes, List.of(topDown));
    }

    /** These layers over the classes of several modules that share the root package. */
    public PackageLayers over(String... folders) {
        return new PackageLayers(module, new ClassFileImporter().importPaths(folders), topDown);
    }

    /** A rule that only these packages may use the libraries. */
    public ArchRule only(List<String> areas, String... libraries) {
        return noClasses()
                .that()
                .resideOutsideOfPackages(packages(areas))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(libraries);
    }

    PackageLayers reversed() {
        return new PackageLayers(module, classes, topDown.reversed());
    }

    /** The dependencies on packages that are not in a lower layer. */
    List<String> violations() {
        var depths = new HashMap<String, Integer>();
        for (int depth = 0; depth < topDown.size(); depth++) {
            for (var area : topDown.get(depth)) {
                depths.put(area, depth);
            }
        }
        var violations = new ArrayList<String>();
        for (var type : classes) {
            var from = area(type);
            for (var dependency : type.getDirectDependenciesFromSelf()) {
                var to = area(dependency.getTargetClass().getBaseComponentType());
                boolean areListed = depths.containsKey(from) && depths.containsKey(to);
                if (areListed && !to.equals(from) && depths.get(to) <= depths.get(from)) {
                    violations.add(dependency.getDescription());
                }
            }
        }
        return violations;
    }

    private String[] packages(List<String> areas) {
        return areas.stream().map(area -> module + area + "..").toArray(String[]::new);
    }

    /** The packages that contain classes, named as in the layer list. */
    Stream<String> areas() {
        return classes.stream().map(this::area).filter(area -> !area.isEmpty());
    }

    /** A class belongs to its top-level package, unless the layers list a package below that. */
    private String area(JavaClass type) {
        var name = type.getPackageName();
        if (!name.startsWith(module)) {
            return "";
        }
        var path = name.substring(module.length());
        return topDown.stream().anyMatch(it -> it.contains(path)) ? path : path.split("\\.", 2)[0];
    }
}

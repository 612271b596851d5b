package turtlelab.common.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.util.ArrayList;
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
        var violations = new ArrayList<String>();
        var above = new ArrayList<String>();
        for (var line : topDown) {
            for (var area : line) {
                var forbidden = new ArrayList<>(above);
                line.stream().filter(equal -> !equal.equals(area)).forEach(forbidden::add);
                violations.addAll(uses(area, forbidden));
            }
            above.addAll(line);
        }
        return violations;
    }

    private List<String> uses(String area, List<String> forbidden) {
        if (forbidden.isEmpty()) return List.of();
        return noClasses()
                .that()
                .resideInAPackage(module + area + "..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(packages(forbidden))
                .allowEmptyShould(true)
                .evaluate(classes)
                .getFailureReport()
                .getDetails();
    }

    private String[] packages(List<String> areas) {
        return areas.stream().map(area -> module + area + "..").toArray(String[]::new);
    }

    /** The packages that contain classes, named as in the layer list. */
    Stream<String> areas() {
        return classes.stream().map(this::area).filter(area -> !area.isEmpty());
    }

    private String area(JavaClass type) {
        var name = type.getPackageName();
        return name.startsWith(module) ? name.substring(module.length()).split("\\.", 2)[0] : "";
    }
}

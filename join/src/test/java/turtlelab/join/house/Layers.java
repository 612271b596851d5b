package turtlelab.join.house;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The packages of a module, top-down: each line may use the lines below it; packages on one line do
 * not know each other.
 *
 * @param module its own package, with a dot at the end
 */
public record Layers(String module, JavaClasses classes, List<List<String>> topDown) {

    /** Those of the module whose tests run. */
    @SafeVarargs
    @SuppressWarnings("varargs") // the array is only read
    public static Layers of(String module, List<String>... topDown) {
        // By folder: a search by package would list every class of Java and the libraries.
        var classes = new ClassFileImporter().importPath("target/classes");
        return new Layers(module, classes, List.of(topDown));
    }

    /** Nobody but these packages may use the libraries. */
    public ArchRule only(List<String> areas, String... libraries) {
        return noClasses()
                .that()
                .resideOutsideOfPackages(packages(areas))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(libraries);
    }

    Layers upsideDown() {
        return new Layers(module, classes, topDown.reversed());
    }

    /** Who uses what does not stand below. */
    List<String> breaches() {
        var breaches = new ArrayList<String>();
        var above = new ArrayList<String>();
        for (var line : topDown) {
            for (var area : line) {
                var forbidden = new ArrayList<>(above);
                line.stream().filter(equal -> !equal.equals(area)).forEach(forbidden::add);
                breaches.addAll(uses(area, forbidden));
            }
            above.addAll(line);
        }
        return breaches;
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

    /** The packages that hold classes, each as its line names it. */
    Stream<String> areas() {
        return classes.stream().map(this::area).filter(area -> !area.isEmpty());
    }

    private String area(JavaClass type) {
        var name = type.getPackageName();
        return name.startsWith(module) ? name.substring(module.length()).split("\\.", 2)[0] : "";
    }
}

package turtlelab.summary;

import com.tngtech.archunit.core.domain.JavaAnnotation;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.lang.annotation.Annotation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Tags;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.params.ParameterizedTest;
import turtlelab.summary.BuildSummary.Scope;

/**
 * The test classes that a build must have run. They are found by their annotations, not by Maven's patterns, so a class
 * with a mistyped suffix is among them.
 */
final class ExpectedTests {
    private static final String CORE_SUITE = "turtlelab.features.CoreFeaturesIT";
    private static final String WHOLE_SUITE = "turtlelab.features.AcceptanceIT";

    private static final List<Class<? extends Annotation>> TEST_ANNOTATIONS =
            List.of(Test.class, ParameterizedTest.class, RepeatedTest.class, TestFactory.class, TestTemplate.class);

    private ExpectedTests() {}

    static List<String> find(List<Path> modules, Scope scope, Set<String> longTags) {
        if (scope == Scope.CORE) {
            return List.of(CORE_SUITE); // reading all classes takes seconds, and is left to the longer command
        }
        var folders = modules.stream()
                .map(it -> it.resolve("target/test-classes"))
                .filter(Files::isDirectory)
                .toList();
        var expected = new ArrayList<>(List.of(WHOLE_SUITE));
        for (var type : new ClassFileImporter().importPaths(folders)) {
            boolean isInScope = scope == Scope.ALL || !type.getName().endsWith("Test");
            if (isInScope && type.isTopLevelClass() && hasUntaggedTest(type, longTags)) {
                expected.add(type.getName());
            }
        }
        return expected;
    }

    static boolean hasUntaggedTest(JavaClass type, Set<String> longTags) {
        if (type.getModifiers().contains(JavaModifier.ABSTRACT) || hasTag(type.getAnnotations(), longTags)) {
            return false;
        }
        return type.getAllMethods().stream().anyMatch(it -> isTest(it) && !hasTag(it.getAnnotations(), longTags));
    }

    private static boolean isTest(JavaMethod method) {
        return TEST_ANNOTATIONS.stream().anyMatch(method::isAnnotatedWith);
    }

    /** A tag stands alone, is one of several, or is part of one of our own annotations, such as {@code NeedsEtcd}. */
    private static boolean hasTag(Collection<? extends JavaAnnotation<?>> annotations, Set<String> tags) {
        for (var annotation : annotations) {
            var type = annotation.getRawType();
            var value = annotation.get("value").orElse("");
            if (type.isEquivalentTo(Tag.class) && tags.contains(value.toString())) {
                return true;
            }
            if (type.isEquivalentTo(Tags.class) && hasTag(List.of((JavaAnnotation<?>[]) value), tags)) {
                return true;
            }
            if (type.getName().startsWith("turtlelab.") && hasTag(type.getAnnotations(), tags)) {
                return true;
            }
        }
        return false;
    }
}

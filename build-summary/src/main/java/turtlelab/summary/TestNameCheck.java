package turtlelab.summary;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A check that every name in {@code -Dtest} and {@code -Dit.test} exists. Surefire cannot tell, since it sees one
 * module at a time. The root POM runs this file from source before anything is compiled, so it uses only the JDK.
 */
public final class TestNameCheck {
    private static final Pattern METHOD = Pattern.compile("(?:void|>) (\\w+)\\(");
    private static final Pattern SUPERTYPE = Pattern.compile("(?m)^(?:\\w+ )*class \\w+ (?:extends|implements) (\\w+)");

    private final List<Source> sources = new ArrayList<>();

    private record Source(String className, Path file) {}

    TestNameCheck(List<Path> modules) throws IOException {
        for (var module : modules) {
            var root = module.resolve("src/test/java");
            if (!Files.isDirectory(root)) {
                continue;
            }
            try (var files = Files.walk(root)) {
                for (var file :
                        files.filter(it -> it.toString().endsWith(".java")).toList()) {
                    var path = root.relativize(file).toString().replaceFirst("\\.java$", "");
                    sources.add(new Source(path.replace(File.separatorChar, '.'), file));
                }
            }
        }
    }

    /** The arguments are given in the root POM. */
    public static void main(String[] args) throws IOException {
        var arguments = BuildArguments.parse(args);
        var unknown = new TestNameCheck(arguments.modules()).findUnknown(arguments.get("names"));
        for (var name : unknown) {
            System.err.println(
                    "!! no test in this build is named " + name + ": check the spelling, and the modules of -pl");
        }
        System.exit(unknown.isEmpty() ? 0 : 1);
    }

    List<TestName> findUnknown(String names) throws IOException {
        var unknown = new ArrayList<TestName>();
        for (var name : TestName.parseList(names)) {
            if (!exists(name)) {
                unknown.add(name);
            }
        }
        return unknown;
    }

    private boolean exists(TestName name) throws IOException {
        for (var source : sources) {
            boolean isTest =
                    source.className().endsWith("Test") || source.className().endsWith("IT");
            if (isTest && name.matchesClass(source.className()) && (!name.hasMethod() || hasMethod(source, name))) {
                return true;
            }
        }
        return false;
    }

    /** Whether the class declares or inherits the method. */
    private boolean hasMethod(Source source, TestName name) throws IOException {
        var text = Files.readString(source.file());
        if (METHOD.matcher(text).results().anyMatch(it -> name.matchesMethod(it.group(1)))) {
            return true;
        }
        var supertype = SUPERTYPE.matcher(text);
        if (supertype.find()) {
            for (var other : sources) {
                if (other.className().endsWith("." + supertype.group(1)) && hasMethod(other, name)) {
                    return true;
                }
            }
        }
        return false;
    }
}

package turtlelab.system.rules;

import java.nio.file.Path;
import java.util.List;

/** A text file of the repository. The path is relative to the repository's root. */
record SourceFile(Path path, String text) {

    SourceFile(String path, String text) {
        this(Path.of(path), text);
    }

    List<String> lines() {
        return text.lines().toList();
    }

    boolean is(String extension) {
        return name().endsWith("." + extension);
    }

    boolean isJava() {
        return is("java");
    }

    /** Code that runs for a user, as opposed to tests, documents and build files. */
    boolean isMain() {
        return has("src/main") || has("bin") || has("bootstrap");
    }

    boolean isTest() {
        return has("src/test");
    }

    boolean isScript() {
        return is("sh") || text.startsWith("#!");
    }

    /** Whether the path contains {@code folders} as consecutive elements. */
    boolean has(String folders) {
        return ("/" + unixPath()).contains("/" + folders + "/");
    }

    String name() {
        return path.getFileName().toString();
    }

    String unixPath() {
        return path.toString().replace('\\', '/');
    }

    RuleViolation violation(int line, String message) {
        return new RuleViolation(path, line, message);
    }
}

package turtlelab.node.mutation;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/** A compiler for single mutated source files of the node. */
final class MutationCompiler implements AutoCloseable {
    private static final List<String> OPTIONS = List.of(
            "-proc:none",
            "-nowarn",
            "-implicit:none",
            "-cp",
            System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")));

    private final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    private final StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null);

    /** Writes the classes of the mutated file to a folder, which must be empty. */
    void compile(SourceMutation bug, Path folder) throws IOException {
        var source = sourceOf(bug);
        var broken = folder.resolve(source.getFileName());
        Files.writeString(broken, bug.applyTo(Files.readString(source)));
        files.setLocationFromPaths(StandardLocation.CLASS_OUTPUT, List.of(folder));
        var output = new StringWriter();
        var units = files.getJavaFileObjects(broken);
        if (!compiler.getTask(output, files, null, OPTIONS, null, units).call()) {
            throw new AssertionError("\"" + bug.name() + "\" does not compile: " + output);
        }
    }

    static Path sourceOf(SourceMutation bug) {
        return module().resolve("src/main/java/turtlelab/node").resolve(bug.file());
    }

    /** The folder of the module node, wherever the test was started. */
    static Path module() {
        var here = Path.of("").toAbsolutePath();
        return here.endsWith("node") ? here : here.resolve("node");
    }

    @Override
    public void close() throws IOException {
        files.close();
    }
}

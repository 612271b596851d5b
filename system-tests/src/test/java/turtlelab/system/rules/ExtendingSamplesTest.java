package turtlelab.system.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles the samples of {@code extending.md} in the packages that the page names. */
class ExtendingSamplesTest {

    private static final Pattern SAMPLE = Pattern.compile("(?s)```java\n(.*?)```");
    private static final Pattern PACKAGE = Pattern.compile("`(turtlelab[.a-z]+)`");
    private static final Pattern CLASS = Pattern.compile("final class (\\w+)");
    private static final String IMPORTS = """
        import java.io.*; import java.nio.file.*; import java.util.*; import java.util.concurrent.*;
        import picocli.CommandLine.*; import turtlelab.common.client.*; import turtlelab.drivers.api.*;
        import turtlelab.labctl.cli.support.*; import turtlelab.labctl.fault.action.*; import turtlelab.labctl.lab.*;
        import turtlelab.labctl.provider.*; import turtlelab.labctl.render.*;
        """;

    private static final String FAULT_KINDS = """
        package turtlelab.labctl.fault.model;
        import static turtlelab.labctl.fault.model.FaultDefinition.define;
        import turtlelab.labctl.fault.action.*;
        import turtlelab.labctl.fault.model.FaultKind.Effect;
        enum SampleKind { %s; SampleKind(FaultDefinition definition) {} }
        """;

    private final String page = Repository.ofThisTest().text(Path.of("docs/internals/extending.md"));

    @TempDir
    Path folder;

    @Test
    void everySampleCompiles() throws IOException {
        assertThat(compile(page)).isEmpty();
    }

    @Test
    void anOutdatedSampleIsFound() throws IOException {
        assertThat(compile(page.replace(".onHost()", ""))).contains("StateFileRemover");
    }

    /** Returns the compiler's errors. A sample without a class is a constant of {@code FaultKind}. */
    private String compile(String markdown) throws IOException {
        var args = new ArrayList<>(List.of("-proc:none", "-nowarn", "-d", folder.toString()));
        for (var sample : SAMPLE.matcher(markdown).results().toList()) {
            var code = sample.group(1);
            var home = PACKAGE.matcher(markdown)
                    .region(0, sample.start())
                    .results()
                    .toList()
                    .getLast()
                    .group(1);
            var name = CLASS.matcher(code).results().map(it -> it.group(1)).findFirst();
            var source = name.isPresent() ? "package " + home + ";" + IMPORTS + code : FAULT_KINDS.formatted(code);
            args.add(Files.writeString(folder.resolve(name.orElse("SampleKind") + ".java"), source)
                    .toString());
        }
        var errors = new ByteArrayOutputStream();
        int exit = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, args.toArray(String[]::new));
        return exit == 0 ? "" : errors.toString(StandardCharsets.UTF_8);
    }
}

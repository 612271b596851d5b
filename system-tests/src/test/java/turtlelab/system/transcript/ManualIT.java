package turtlelab.system.transcript;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import turtlelab.common.fixture.BuiltPrograms;
import turtlelab.common.fixture.LongTags;
import turtlelab.labctl.lab.ProgramLocator;

/**
 * A test that runs every command of README.md and docs verbatim. It is too slow for the build: run
 * {@code .ci/manual [PAGE...]}.
 */
@Tag(LongTags.MANUAL)
class ManualIT {

    private static final Path PROJECT = ProgramLocator.home().orElseThrow();

    @TempDir
    Path scratch;

    @BeforeAll
    static void build() {
        assumeTrue(IsolatedShell.isSupported(), "this machine lets users have no network of their own");
        BuiltPrograms.program("node/bin/turtled");
        BuiltPrograms.program("labctl/bin/labctl");
        BuiltPrograms.program("labctl/bin/etcdctl");
        BuiltPrograms.program("features/bin/turtlelab-test");
    }

    /** The selected pages, or all. */
    static Stream<String> pages() throws IOException {
        var asked = System.getProperty("manual.pages", "");
        if (!asked.isBlank()) return Stream.of(asked.strip().split("[,\\s]+"));
        try (var docs = Files.walk(PROJECT.resolve("docs"))) {
            var names = docs.map(page -> PROJECT.relativize(page).toString());
            var pages = names.filter(name -> name.endsWith(".md") && !name.contains("/decisions/"))
                    .sorted()
                    .toList();
            return Stream.concat(Stream.of("README.md"), pages.stream());
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("pages")
    void everyCommandDoesWhatThePageShows(String page) throws IOException {
        var text = Files.readString(PROJECT.resolve(page));
        new ManualRunner(PROJECT, scratch).run(ManualPage.of(page, text));
    }
}

package turtlelab.classroom.lesson.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.classroom.store.BuiltInLessons;

/** Tests that the methods which teaching texts name exist. labctl has no node classes, so they read the source. */
class RaftSourceReferencesTest {
    private static final Path RAFT_CORE = Path.of("../node/src/main/java/turtlelab/node/consensus/raft");
    private static final Set<String> RAFT_TRACKS = Set.of("Raft step by step", "Break Raft");
    private static final Pattern REFERENCE = Pattern.compile("(?:`|\\{@code )([A-Z]\\w+\\.[a-z]\\w+)[`}]");

    @Test
    void eachRaftLessonEndsByNamingAMethodOfTheRaftCore() throws IOException {
        var lessons = BuiltInLessons.fromClassPath("lessons").sources().stream()
                .map(RawLesson::parse)
                .filter(it -> RAFT_TRACKS.contains(it.track()))
                .toList();

        assertThat(lessons).map(it -> it.track()).containsAll(RAFT_TRACKS);
        for (var lesson : lessons) {
            var paragraphs = List.of(lesson.steps().getLast().text().strip().split("\n\n", -1));
            assertNamesMethods(lesson.name(), paragraphs.getLast());
        }
    }

    @Test
    void theOverviewOfTheRaftCoreNamesMethodsThatExist() throws IOException {
        assertNamesMethods("the overview", Files.readString(RAFT_CORE.resolve("package-info.java")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Leader.commi", "Leeder.commit", "Leader.mayCommit", "Leader.pendingChange"})
    void aMisspellingACallAndAFieldAreNoMethods(String reference) throws IOException {
        assertThat(isDeclared(reference)).isFalse();
    }

    private static void assertNamesMethods(String source, String text) throws IOException {
        var references =
                REFERENCE.matcher(text).results().map(it -> it.group(1)).toList();
        assertThat(references).as("the methods that %s names", source).isNotEmpty();
        for (var reference : references) {
            assertThat(isDeclared(reference))
                    .as("%s, which %s names, exists", reference, source)
                    .isTrue();
        }
    }

    private static boolean isDeclared(String reference) throws IOException {
        var names = reference.split("\\.", 2);
        // Only a member's declaration is indented by exactly four spaces.
        var declaration = Pattern.compile("(?m)^ {4}\\w[^=(\n]* " + names[1] + "\\(");
        try (var files = Files.walk(RAFT_CORE)) {
            var file = files.filter(it -> it.endsWith(names[0] + ".java")).findFirst();
            return file.isPresent()
                    && declaration.matcher(Files.readString(file.get())).find();
        }
    }
}

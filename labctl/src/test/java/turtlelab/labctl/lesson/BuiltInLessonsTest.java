package turtlelab.labctl.lesson;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuiltInLessonsTest {
    @Test
    void theFifteenLessonsAreBuiltInAndEachHasWhatANewcomerNeeds() {
        var lessonCatalog = BuiltInLessons.fromClassPath();
        assertThat(lessonCatalog.names())
                .hasSize(15)
                .startsWith("first-cluster")
                .endsWith("at-three");
        for (var rawLesson : lessonCatalog.sources()) {
            var lesson = rawLesson.parse();
            var earlier =
                    lessonCatalog.names().subList(0, lessonCatalog.names().indexOf(lesson.name()));
            assertThat(lesson.after().stream().toList()).as(lesson.name()).isSubsetOf(earlier);
            assertThat(lesson.minutes()).isBetween(5, 15);
            assertThat(lesson.steps())
                    .as(lesson.name())
                    .anyMatch(step -> step.predict().isPresent())
                    .noneMatch(step -> step.hints().isEmpty());
        }
    }

    @Test
    void theyAreFoundInAJarThatListsNoFolders(@TempDir Path folder) throws IOException {
        var jar = folder.resolve("a b.jar");
        try (var zip = new ZipOutputStream(Files.newOutputStream(jar), UTF_8)) {
            for (var name :
                    List.of("x/README.md", "x/01-one/lesson.yaml", "y/02-two/lesson.yaml")) {
                zip.putNextEntry(new ZipEntry(name));
            }
        }
        var anchor = URI.create("jar:" + jar.toUri() + "!/x/README.md").toURL();
        assertThat(BuiltInLessons.around(anchor).names()).containsExactly("one");
    }
}

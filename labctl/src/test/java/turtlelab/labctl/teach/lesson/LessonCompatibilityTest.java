package turtlelab.labctl.teach.lesson;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import turtlelab.classroom.lesson.format.LessonCatalog;

/**
 * The lessons of version 0.1.1 stand for those that trainers wrote then. Never edit the archive.
 */
class LessonCompatibilityTest {

    @Test
    void everyLessonFileStillLoads() throws IOException {
        var files = new HashMap<String, String>();
        try (var zip = new ZipFile("src/test/resources/compatibility/77229422-lessons.zip")) {
            for (var entry : Collections.list(zip.entries())) {
                files.put(entry.getName(), new String(zip.getInputStream(entry).readAllBytes(), UTF_8));
            }
        }
        assertThat(LessonCatalog.of("0.1.1", files).sources())
                .hasSize(29)
                .allSatisfy(it -> assertThat(it.parse().steps()).isNotEmpty());
    }
}

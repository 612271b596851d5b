package turtlelab.classroom.lesson.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LessonPackTest {
    private static final String RULES = "01-small/lesson.yaml";

    @TempDir
    Path folder;

    @Test
    void whatIsPackedIsReadAgainInTheOrderOfItsNumbers() throws IOException {
        var second = new RawLesson("02-other", "other", LessonFixtures.good().files());
        var pack = LessonPack.of(new LessonCatalog(List.of(second, LessonFixtures.good())));
        var lessonCatalog = LessonCatalog.at(Files.write(folder.resolve("a.zip"), pack));
        assertThat(lessonCatalog.names()).containsExactly("small", "other");
        assertThat(lessonCatalog.find("2").orElseThrow().files())
                .isEqualTo(LessonFixtures.good().files());
        assertThat(lessonCatalog.after("small").map(RawLesson::name)).contains("other");
        assertThat(lessonCatalog.after("other")).isEmpty();
    }

    @Test
    void aLessonWithAMistakeIsNotPacked() {
        assertThatThrownBy(() -> LessonPack.of(new LessonCatalog(List.of(LessonFixtures.with("healthy", "well")))))
                .hasMessageContaining("lesson.yaml:8");
    }

    @Test
    void aChangedOrMissingFileIsFound() throws IOException {
        var files = packed();
        files.put(RULES, LessonFixtures.RULES + "#");
        refused(files, RULES + " does not match its digest");
        files.remove(RULES);
        refused(files, "a file that was packed is missing");
    }

    @Test
    void aPathThatLeavesItsFolderIsRefused() throws IOException {
        var files = packed();
        files.put("../lesson.yaml", "");
        refused(files, "../lesson.yaml is not a lesson file");
    }

    @Test
    void whatGrowsBeyondFiveMegabytesIsRefused() throws IOException {
        refused(Map.of(RULES, " ".repeat(LessonPack.MAX_BYTES + 1)), "more than 5 MB");
    }

    @Test
    void anotherFileIsNoPack() throws IOException {
        var file = Files.writeString(folder.resolve("a.zip"), "hello");
        assertThatThrownBy(() -> LessonCatalog.at(file)).hasMessageContaining("not a ZIP with a list");
    }

    @Test
    void aLinkInAFolderIsRefused() throws IOException {
        var lesson = Files.createDirectory(folder.resolve("small"));
        Files.writeString(lesson.resolve(RawLesson.RULES), LessonFixtures.RULES);
        var elsewhere = Files.writeString(folder.resolve("notes"), LessonFixtures.TEXT);
        Files.createSymbolicLink(lesson.resolve(RawLesson.TEXT), elsewhere);
        assertThatThrownBy(() -> LessonCatalog.at(folder)).hasMessageContaining("text.md is a link");
    }

    private static Map<String, String> packed() throws IOException {
        var files = new TreeMap<String, String>();
        var bytes = new ByteArrayInputStream(LessonPack.of(new LessonCatalog(List.of(LessonFixtures.good()))));
        try (var zip = new ZipInputStream(bytes, UTF_8)) {
            for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(entry.getName(), new String(zip.readAllBytes(), UTF_8));
            }
        }
        return files;
    }

    private void refused(Map<String, String> files, String why) throws IOException {
        var path = folder.resolve("a.zip");
        try (var zip = new ZipOutputStream(Files.newOutputStream(path), UTF_8)) {
            for (var file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue().getBytes(UTF_8));
            }
        }
        assertThatThrownBy(() -> LessonCatalog.at(path))
                .isInstanceOf(InvalidLessonException.class)
                .hasMessageContaining(why);
    }
}

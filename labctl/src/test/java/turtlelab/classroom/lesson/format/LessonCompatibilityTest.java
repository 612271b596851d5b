package turtlelab.classroom.lesson.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.ZipFile;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.classroom.agenda.AgendaPlan;
import turtlelab.labctl.lab.ProgramLocator;

/** The lessons, incidents and agendas of earlier versions stand for those of trainers. Never edit them. */
class LessonCompatibilityTest {

    private static final Path GOLDEN = Path.of("src/test/resources/compatibility");

    @ParameterizedTest
    @CsvSource({"77229422, 29", "d72d6ad8, 41", "dc4735ab, 41", "9f0e8fd0, 41"})
    void everyLessonFileStillLoads(String commit, int count) throws IOException {
        assertThat(read(commit + "-lessons.zip").sources())
                .hasSize(count)
                .allSatisfy(it -> assertThat(it.parse().steps()).isNotEmpty());
    }

    @ParameterizedTest
    @CsvSource({"d72d6ad8, 8", "dc4735ab, 8", "9f0e8fd0, 9"})
    void everyIncidentFileStillLoads(String commit, int count) throws IOException {
        assertThat(read(commit + "-incidents.zip").sources())
                .hasSize(count)
                .allSatisfy(
                        it -> assertThat(it.parseIncident().lesson().steps()).isNotEmpty());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "d72d6ad8-half-day.yaml",
                "d72d6ad8-full-day.yaml",
                "9f0e8fd0-half-day.yaml",
                "9f0e8fd0-full-day.yaml"
            })
    void everyItemOfAnAgendaIsStillFound(String file) throws IOException {
        var items = Files.readAllLines(GOLDEN.resolve(file)).stream()
                .filter(it -> it.startsWith("  - "))
                .toList();

        var plan = AgendaPlan.load(file, GOLDEN, ProgramLocator.ofThisMachine(Map.of()));

        assertThat(plan.entries()).isNotEmpty().hasSameSizeAs(items);
    }

    private static LessonCatalog read(String archive) throws IOException {
        var files = new HashMap<String, String>();
        try (var zip = new ZipFile(GOLDEN.resolve(archive).toFile())) {
            for (var entry : Collections.list(zip.entries())) {
                files.put(entry.getName(), new String(zip.getInputStream(entry).readAllBytes(), UTF_8));
            }
        }
        return LessonCatalog.of(archive, files);
    }
}

package turtlelab.labctl.teach.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.lesson.LessonProgress;
import turtlelab.classroom.lesson.format.LessonCatalog;
import turtlelab.labctl.lab.EngineChoice;
import turtlelab.labctl.lab.LabFolder;

class LessonSourceTest {
    @Test
    void aStepOffersNoCommandsBeforeItsAddressesAreKnown(@TempDir Path directory) throws Exception {
        var folder = new LabFolder(directory.resolve(".lab"));
        new ProgressStore(folder)
                .begin(
                        LessonCatalog.at(Path.of("../lessons")).find("backup").orElseThrow(),
                        Optional.empty(),
                        new LessonTarget(EngineChoice.TURTLED, false),
                        LessonProgress.begin("backup", 15, 3, 0));

        var event = (LabEvent.Lesson)
                new LessonSource(folder, Optional::empty).poll().orElseThrow();

        assertThat(event.text()).doesNotContain("TURTLE1").contains("Setting up");
        assertThat(event.controls().orElseThrow().commands()).isEmpty();
    }
}

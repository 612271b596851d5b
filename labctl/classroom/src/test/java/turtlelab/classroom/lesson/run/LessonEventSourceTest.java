package turtlelab.classroom.lesson.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.lesson.LessonProgress;
import turtlelab.classroom.lesson.format.LessonCatalog;
import turtlelab.classroom.store.LessonTarget;
import turtlelab.classroom.store.ProgressStore;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.EngineChoice;
import turtlelab.labctl.lab.LabFolder;

class LessonEventSourceTest {
    @Test
    void aStepOffersNoCommandsBeforeItsAddressesAreKnown(@TempDir Path directory) throws Exception {
        var folder = new LabFolder(directory.resolve(".lab"));
        new ProgressStore(folder)
                .begin(
                        LessonCatalog.at(Path.of("../lessons")).find("backup").orElseThrow(),
                        Optional.empty(),
                        new LessonTarget(EngineChoice.TURTLED, false),
                        LessonProgress.begin("backup", 15, 3, 0));

        var event = (LabEvent.Lesson) new LessonEventSource(
                        folder,
                        Optional::empty,
                        TestLabs.surroundings(directory).programLocator())
                .poll()
                .orElseThrow();

        assertThat(event.text()).contains("snapshot");
        assertThat(event.controls().orElseThrow().commands()).isEmpty();
    }

    @Test
    void anUndoShowsItsOwnStepWhileItPassesThroughEarlierOnes(@TempDir Path directory) throws Exception {
        var folder = new LabFolder(directory.resolve(".lab"));
        var store = new ProgressStore(folder);
        var first = LessonProgress.begin("lost-write", 15, 2, 0);
        store.begin(
                LessonCatalog.at(Path.of("../lessons")).find("lost-write").orElseThrow(),
                Optional.empty(),
                new LessonTarget(EngineChoice.TURTLED, false),
                first);

        try (var _ = store.setup().begin(first.before(2).begunAt(1))) {
            store.setup().begin(first).close();
            store.setup().showProgress("Repeating");
            var event = (LabEvent.Lesson) new LessonEventSource(
                            folder,
                            Optional::empty,
                            TestLabs.surroundings(directory).programLocator())
                    .poll()
                    .orElseThrow();

            assertThat(event.step()).isEqualTo(2);
            assertThat(event.controls().orElseThrow().guide().orElseThrow().setup())
                    .contains("Repeating");
        }
        assertThat(store.setup().read()).isEmpty();
    }
}

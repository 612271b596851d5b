package turtlelab.classroom.lesson.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.lesson.format.LessonCatalog;
import turtlelab.classroom.lesson.format.LessonFixtures;
import turtlelab.classroom.lesson.format.LessonPack;

class CourseEventSourceTest {
    @Test
    void theLessonsOfAPackAreListedAndOtherArchivesAreIgnored(@TempDir Path folder) throws IOException {
        var lesson = LessonFixtures.with("Small", "Our runbook");
        Files.write(folder.resolve("course.zip"), LessonPack.of(new LessonCatalog(List.of(lesson))));
        Files.writeString(folder.resolve("photos.zip"), "no pack");

        assertThat(CourseEventSource.listPacks(folder))
                .containsExactly(new LabEvent.CourseItem("small", "Our runbook", "", 5, Optional.of("course.zip")));
    }
}

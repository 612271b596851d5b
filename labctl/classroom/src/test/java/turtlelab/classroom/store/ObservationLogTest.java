package turtlelab.classroom.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.lesson.check.LessonObservation;
import turtlelab.classroom.lesson.check.ObservedLab;

class ObservationLogTest {
    @Test
    void aHistoryWithoutFactsAndRequestsIsRead(@TempDir Path folder) throws IOException {
        var line = """
                {"at":5,"call":{"words":[],"exit":0,"said":"","at":""},"scene":{"nodes":[],\
                "leader":"","members":[],"clusters":0,"faults":[],"keys":{},"writeMillis":-1}}
                """;
        var history = new ObservationLog(Files.writeString(folder.resolve("history"), line));

        assertThat(history.read()).containsExactly(LessonObservation.of(5, ObservedLab.NOTHING));
    }
}

package turtlelab.system.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.lesson.engine.MoveHistory;
import turtlelab.classroom.room.message.PrivateJsonFile;
import turtlelab.classroom.room.roster.LessonOutline;
import turtlelab.classroom.room.roster.RoomRoster;
import turtlelab.classroom.room.roster.RosterCsv;
import turtlelab.classroom.room.roster.RosterStore;
import turtlelab.classroom.slowmotion.MoveLog;
import turtlelab.common.base.Json;
import turtlelab.features.fixture.GoldenFiles;
import turtlelab.labctl.lab.LabFolder;

/**
 * A class as version 0.4.0 stored it. Ada has finished one lesson and solved the first step of another, and Bo, whose
 * name looks like a formula, has closed an incident.
 */
class ClassroomCompatibilityTest {
    @TempDir
    Path folder;

    @Test
    void storedMovesAreReadWhole() throws IOException {
        GoldenFiles.unpack(GoldenFiles.path("9f0e8fd0", "stored.zip"), folder);
        var lab = new LabFolder(folder.resolve(".lab"));
        var copy = folder.resolve("copy.jsonl");

        var history = new MoveHistory(new MoveLog(lab.moves()).read());
        new MoveLog(copy).write(history.moves());

        assertThat(history.listUndoable()).hasSize(16);
        assertThat(Files.readAllLines(copy))
                .zipSatisfy(
                        Files.readAllLines(lab.moves()),
                        (written, stored) -> assertThat(Json.read(written).properties())
                                .containsAll(Json.read(stored).properties()));
    }

    @Test
    void aStoredRoomGivesTheSameCsv() throws IOException {
        GoldenFiles.unpack(GoldenFiles.path("9f0e8fd0", "room.zip"), folder);
        var file = folder.resolve(".lab-room/room.jsonl");
        var closed = Instant.ofEpochMilli(
                Json.read(Files.readAllLines(file).getFirst()).path("written").asLong());
        var store = RosterStore.in(new PrivateJsonFile(file));
        var lessons = Map.of("stale-read", new LessonOutline(15, 2, Map.of(), Map.of()));

        var roster = new RoomRoster(store, lessons, List.of(), InstantSource.fixed(closed), new SplittableRandom(1));

        // A later version may append columns.
        var recorded = Files.readString(folder.resolve("class.csv"));
        assertThat(splitRows(RosterCsv.of(roster.rows())))
                .zipSatisfy(
                        splitRows(recorded),
                        (row, golden) -> assertThat(row + ",").startsWith(golden + ","));
    }

    private static List<String> splitRows(String csv) {
        return List.of(csv.strip().split("\r\n", -1));
    }
}

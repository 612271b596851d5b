package turtlelab.classroom.lesson.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.lesson.check.ServedRequest;
import turtlelab.common.base.Json;
import turtlelab.labctl.lab.LogCursor;

class NodeLogReaderTest {
    private static String stats(int time, String method, int size, String content) {
        return Json.write(Map.of(
                "msg",
                "request stats",
                "start time",
                "0" + time,
                "response type",
                "/etcdserverpb.KV/" + method,
                "response size",
                size,
                "request content",
                content));
    }

    @Test
    void theTailOfALargeLogHasItsLastCompleteLines(@TempDir Path folder) throws IOException {
        var lines =
                IntStream.range(0, 4000).mapToObj(it -> it + "x".repeat(500)).toList();
        var log = Files.writeString(folder.resolve("log"), String.join("\n", lines) + "\nhalf a li");

        assertThat(NodeLogReader.readTail(log)).isEqualTo(lines.subList(1000, 4000));
        assertThat(NodeLogReader.readTail(folder.resolve("missing"))).isEmpty();
    }

    @Test
    void requestsOfAllNodesAreOrderedByArrivalWithoutProbesAndPartialLines() {
        var lines = new NodeLogReader.NewLines(Map.of(
                "a", List.of(stats(3, "Range", 28, "x"), stats(4, "Status", -1, ""), "request stats {\"sta"),
                "b", List.of("DEBUG " + stats(1, "Put", 0, "y"), stats(2, "Range", 28, "x limit:1000003 "))));

        assertThat(lines.requests())
                .containsExactly(new ServedRequest("b", "Put", false, "y"), new ServedRequest("a", "Range", true, "x"));
    }

    @Test
    void aRepeatedErrorIsNewAndAReplacedLogIsReadWhole() {
        var cursor = LogCursor.after(List.of("1 start", "fatal"));

        assertThat(cursor.newLines(List.of("1 start", "fatal", "2 start", "fatal")))
                .containsExactly("2 start", "fatal");
        assertThat(cursor.newLines(List.of("3 start"))).containsExactly("3 start");
    }
}

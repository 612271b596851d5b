package turtlelab.classroom.lesson.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.lesson.check.CheckKeyword;
import turtlelab.classroom.lesson.format.LessonCatalog;
import turtlelab.common.base.ChangeSignal;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Json;

class CheckTriggerTest {
    private final CheckTrigger trigger = new CheckTrigger(new ChangeSignal(), Clock.SYSTEM);

    @TempDir
    Path folder;

    private boolean isNews(String text) throws IOException {
        var log = Files.writeString(folder.resolve("log"), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        return trigger.hasNews(List.of(log), List.of("lost leader"));
    }

    private static String request(String method, String content) {
        return "request stats " + Json.write(Map.of("response type", method, "request content", content)) + "\n";
    }

    @Test
    void aClientsReadIsNewsOnceAndTheRequestsOfACheckAreNone() throws IOException {
        assertThat(isNews(request("Range", "key:k serializable:true"))).isTrue();
        assertThat(isNews("")).isFalse();
        assertThat(isNews(request("Range", "key:k limit:1000003") + request("MemberList", "")))
                .isFalse();
    }

    @Test
    void anAwaitedTextIsNewsEvenIfItIsReadInTwoParts() throws IOException {
        assertThat(isNews("elected leader\n")).isFalse();
        var _ = isNews("lost le");
        assertThat(isNews("ader\n")).isTrue();
    }

    @Test
    void stepsThatMeasureTimeOrMetricsArePolledAndThoseOfTheFirstLessonAreNot() {
        var catalog = LessonCatalog.at(Path.of("../lessons"));
        var steps = catalog.sources().stream()
                .flatMap(it -> it.parse().steps().stream())
                .toList();
        for (var keyword : List.of(CheckKeyword.WRITE_MS, CheckKeyword.METRIC)) {
            assertThat(steps)
                    .filteredOn(step ->
                            step.clauses().anyMatch(it -> it.get(keyword).isPresent()))
                    .isNotEmpty()
                    .allMatch(CheckTrigger::needsPolling);
        }
        assertThat(catalog.find("first-cluster").orElseThrow().parse().steps()).noneMatch(CheckTrigger::needsPolling);
    }
}

package turtlelab.features.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.Json;
import turtlelab.features.fixture.CommandLineLab;

/** Tests that the names and values of a scenario do not decide the outcome of its lock and watch steps. */
class UserDataInStepsIT {
    private static final String FEATURE = """
        Feature: Data that looks like something else
          Background:
            * a healthy lab of 1 turtle
          Scenario: A value is no failure of the watch
            * Ada watches everything under "a/"
            * Bob puts "a/1" = "required revision has been compacted"
            * within 20 seconds Ada has received every put under "a/", once and in order
            * within 100 ms the watch of Ada fails because of compaction
          Scenario: The name of a lock is no error
            * Ada holds the lock "ErrorQueue"
          Scenario: A prefix is no flag
            * Ada watches everything under "-b/"
            * Bob puts 2 keys under "-b/"
            * within 20 seconds Ada has received every put under "-b/", once and in order
        """;

    @Test
    void onlyTheFalseStepFails(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("data.feature"), FEATURE);

        var output = new CommandLineLab(folder).script("labctl test --no-html --json data.feature >results || true");

        var results = Json.read(Files.readString(folder.resolve("results")));
        assertThat(results.findValuesAsText("step")).as(output).containsExactly("data.feature:8", "", "");
    }
}

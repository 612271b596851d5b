package turtlelab.labctl.lab.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.drivers.api.GuestState;
import turtlelab.labctl.lab.Engine;

/** The notes of {@code status} and {@code doctor} about the clocks and programs of machines. */
class GuestCheckTest {
    private static final String BUILD = "0.5.0+aaaa";

    private static GuestState guest(long lagSeconds, String build, boolean isReplaced) {
        return new GuestState(Duration.ofSeconds(lagSeconds), Duration.ZERO, build, isReplaced);
    }

    private static List<String> notes(Engine engine, Map<String, GuestState> guests) {
        return new GuestCheck(new TreeMap<>(guests), engine, BUILD)
                .findings().stream().map(it -> it.what() + ": " + it.fix()).toList();
    }

    @ParameterizedTest
    @CsvSource({
        "TURTLED, 0, 0.5.0+aaaa, false, ",
        "TURTLED, 90, 0.5.0+aaaa, false, the clock of a is 90 s behind.*`labctl start`.*",
        "TURTLED, 0, 0.5.0+bbbb, false, .*on a are 0.5.0.bbbb: run `vagrant provision`.*",
        "TURTLED, 0, 0.5.0+bbbb, true, .*on a are 0.5.0.bbbb: run `vagrant provision`.*",
        "TURTLED, 0, '', false, .*on a are of an earlier build: run `vagrant provision`.*",
        "TURTLED, 0, 0.5.0+aaaa, true, .*old turtled still runs on a: run `labctl restart`",
        "ETCD, 0, '', false, ",
        "ETCD, 90, '', false, the clock of a is 90 s behind.*"
    })
    void aMachineGetsAtMostTheNoteThatItsStateShows(
            Engine engine, long lag, String build, boolean isReplaced, String expected) {
        var notes = notes(engine, Map.of("a", guest(lag, build, isReplaced)));

        assertThat(notes).hasSize(expected == null ? 0 : 1).allMatch(it -> it.matches(expected));
    }

    @Test
    void machinesWithTheSameBuildShareANote() {
        var guests = Map.of("a", guest(0, "", false), "b", guest(0, BUILD, false), "c", guest(0, "", false));

        assertThat(notes(Engine.TURTLED, guests)).singleElement().asString().contains("programs on a, c are");
    }
}

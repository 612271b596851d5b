package turtlelab.labctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.labctl.lab.Seat;

/** Tests of when {@code labctl ctl} supplies the endpoints. */
class CtlCommandTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "rm -dir /d, true",
        "-debug ls, true",
        "put k v --password -dx, true",
        "watch k -- sh --endpoints x, true",
        "-C x ls, false",
        "get k --endpoints=x, false",
        "watch k --endpoints x -- sh, false",
        "ls -D x, false",
        "get k -dx, false",
        "-C x member add a b --force, false"
    })
    void onlyAFlagThatNamesEndpointsReplacesThoseOfTheSeat(String line, boolean isSupplied) {
        var session = Labctl.session(Map.of(), folder).on(new Seat(7));

        assertThat(CtlCommand.environment(session, List.of(line.split(" ", -1)), true)
                        .containsKey("ETCDCTL_ENDPOINTS"))
                .isEqualTo(isSupplied);
    }
}

package turtlelab.classroom.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandCompleterTest {
    @ParameterizedTest
    @CsvSource(delimiterString = " => ", textBlock = """
            etcd => etcdctl etcdutl
            labctl ki => kill
            labctl kill tu => turtle1 turtle2
            labctl ctl member pro => promote
            etcdctl --endpoints http://127.0.0.2:2379 lease gr => grant
            etcdctl --e => --endpoints
            etcdctl get a --pre => --prefix
            labctl nonsense => ''
            """)
    void theLastWordIsCompletedFromTheAllowList(String line, String candidates) {
        var completer = new CommandCompleter(CommandProfile.SEAT, List.of("turtle1", "turtle2"));

        assertThat(String.join(" ", completer.complete(line))).isEqualTo(candidates);
    }
}

package turtlelab.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import turtlelab.etcdctl.v3.V3Subcommand;

class CommandLocatorTest {
    @ParameterizedTest
    @EnumSource(V3Subcommand.class)
    void everyFlagOfACommandMayPrecedeAnyOfItsWords(V3Subcommand verb) {
        for (var flag : verb.flags()) {
            for (var value : List.of("1", "backup", "version")) {
                var given = "--" + flag.name() + (flag.takesAValue() ? " " + value : "") + " ";
                for (var line : List.of(given + verb.words(), verb.words().replace(" ", " " + given))) {
                    assertThat(V3Subcommand.of(CommandLocator.of(List.of(line.split(" ")))))
                            .as(line)
                            .contains(verb);
                }
            }
        }
    }

    @Test
    void aCommandRunsWithItsFlagInFront() throws Exception {
        try (var member = FakeV3Member.healthy()) {
            assertThat(PatientEtcdctl.run(Map.of(), "--limit", "1", "--endpoints", member.endpoint(), "get", "one"))
                    .isEqualTo(new EtcdctlResult(0, "one\nuno\n", ""));
        }
    }
}

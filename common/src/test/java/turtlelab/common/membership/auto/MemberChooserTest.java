package turtlelab.common.membership.auto;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests of the order of adding and removing hosts, independent of the input order. */
class MemberChooserTest {
    private static final Volunteer A = new Volunteer("a", List.of("u1"), "east", 9);
    private static final Volunteer B = new Volunteer("b", List.of("u2"), "east", 3);
    private static final Volunteer C = new Volunteer("c", List.of("u3"), "west", 5);
    private static final AutoClusterState STATE = AutoClusterState.of(List.of(
            new StoredKey(AutoClusterKeys.FLAPS + "b", "4", 1, 1),
            new StoredKey(AutoClusterKeys.FLAPS + "a", "1", 1, 1)));

    @ParameterizedTest
    @CsvSource({"alphabetical,a,c", "oldest,b,a", "dynamicsize,b,a", "zone-spread,c,a", "fewest-flaps,c,b"})
    void eachHasItsOwnOrder(String name, String next, String last) {
        var chooser = MemberChooser.parse(name).orElseThrow();
        for (var some : List.of(List.of(A, B, C), List.of(C, B, A), List.of(B, C, A))) {
            var hosts = new ArrayList<>(some);
            assertThat(chooser.next(hosts, List.of(A, B, C), STATE)
                            .orElseThrow()
                            .name())
                    .isEqualTo(next);
            assertThat(chooser.last(hosts, List.of(A, B, C), STATE)
                            .orElseThrow()
                            .name())
                    .isEqualTo(last);
        }
    }

    @Test
    void anUnknownNameIsNone() {
        assertThat(MemberChooser.parse("random")).isEmpty();
        assertThat(MemberChooser.labels()).isEqualTo("alphabetical, oldest, zone-spread, fewest-flaps");
    }
}

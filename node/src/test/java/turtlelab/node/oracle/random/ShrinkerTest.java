package turtlelab.node.oracle.random;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ShrinkerTest {
    @Test
    void aSeedAlwaysGivesTheSameSequenceAndAnotherSeedAnotherOne() {
        assertThat(Sequences.v3(7)).isEqualTo(Sequences.v3(7)).isNotEqualTo(Sequences.v3(8));
        assertThat(Sequences.v2(7)).isEqualTo(Sequences.v2(7)).isNotEqualTo(Sequences.v2(8));
    }

    @Test
    void onlyTheRequestsAndFieldsThatAFailureNeedsAreLeft() {
        var failure = "(?s).*create_request.*success \\{ request_put \\{[^}]*prev_kv.*";
        var shrinker = new Shrinker(sequence -> text(sequence).matches(failure));
        assertThat(text(Sequences.v3(1))).matches(failure);
        assertThat(text(shrinker.shrink(Sequences.v3(1))))
                .isEqualTo("create_request {  }\nsuccess { request_put { prev_kv: true } }");
    }

    private static String text(List<Request> sequence) {
        return sequence.stream().map(Request::body).collect(Collectors.joining("\n"));
    }
}

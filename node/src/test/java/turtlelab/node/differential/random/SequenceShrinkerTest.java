package turtlelab.node.differential.random;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class SequenceShrinkerTest {
    @Test
    void aSeedAlwaysGivesTheSameSequenceAndAnotherSeedAnotherOne() {
        assertThat(SequenceGenerator.v3(7)).isEqualTo(SequenceGenerator.v3(7)).isNotEqualTo(SequenceGenerator.v3(8));
        assertThat(SequenceGenerator.v2(7)).isEqualTo(SequenceGenerator.v2(7)).isNotEqualTo(SequenceGenerator.v2(8));
    }

    @Test
    void onlyTheRequestsAndFieldsThatAFailureNeedsAreLeft() {
        var failure = "(?s).*create_request.*success \\{ request_put \\{[^}]*prev_kv.*";
        var shrinker = new SequenceShrinker(sequence -> text(sequence).matches(failure));
        assertThat(text(SequenceGenerator.v3(1))).matches(failure);
        assertThat(text(shrinker.shrink(SequenceGenerator.v3(1))))
                .isEqualTo("create_request {  }\nsuccess { request_put { prev_kv: true } }");
    }

    private static String text(List<RandomRequest> sequence) {
        return sequence.stream().map(RandomRequest::body).collect(Collectors.joining("\n"));
    }
}

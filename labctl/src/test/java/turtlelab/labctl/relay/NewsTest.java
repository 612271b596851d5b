package turtlelab.labctl.relay;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NewsTest {
    private static final Link THERE = new Link("turtle1", "turtle2");
    private static final Link BACK = new Link("turtle2", "turtle1");

    private final List<Passing> passed =
            List.of(passed(1, THERE), passed(2, BACK), passed(3, THERE));

    @Test
    void ofARaceTheLatestMessageOfEachLinkIsShownAndAllAreCounted() {
        var race = news(passed, 50);
        assertThat(race.forTheEye().messages()).containsExactly(passed(3, THERE), passed(2, BACK));
        assertThat(race.forTheEye().flows()).isEqualTo(race.flows());
        assertThat(race.forTheEye().races()).isTrue();
    }

    @Test
    void aFewMessagesAreAllShown() {
        assertThat(news(passed, 49).forTheEye().messages()).isEqualTo(passed);
    }

    @Test
    void aLostMessageIsNeverLeftOut() {
        var messages = List.of(passed(1, THERE).lost(), passed(2, THERE));
        assertThat(news(messages, 5000).forTheEye().messages()).isEqualTo(messages);
    }

    private static Lookout.News news(List<Passing> messages, long counted) {
        var flow = new Lookout.Flow(THERE, Map.of("append", counted), 100 * counted);
        return new Lookout.News(messages, List.of(flow));
    }

    private static Passing passed(long number, Link link) {
        return new Passing(number, link, "append", 2, number, 1, Passing.Fate.PASSED, 0, 0);
    }
}

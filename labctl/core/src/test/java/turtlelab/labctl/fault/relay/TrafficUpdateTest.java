package turtlelab.labctl.fault.relay;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TrafficUpdateTest {
    private static final RelayLink FORWARD = new RelayLink("turtle1", "turtle2");
    private static final RelayLink BACK = new RelayLink("turtle2", "turtle1");

    private final List<MessageEvent> passed = List.of(passed(1, FORWARD), passed(2, BACK), passed(3, FORWARD));

    @Test
    void underLoadTheLatestMessageOfEachLinkIsShownAndAllAreCounted() {
        var race = update(passed, 50);
        assertThat(race.sampled().messages()).containsExactly(passed(3, FORWARD), passed(2, BACK));
        assertThat(race.sampled().flows()).isEqualTo(race.flows());
        assertThat(race.sampled().races()).isTrue();
    }

    @Test
    void aFewMessagesAreAllShown() {
        assertThat(update(passed, 49).sampled().messages()).isEqualTo(passed);
    }

    @Test
    void aLostMessageIsNeverLeftOut() {
        var messages = List.of(passed(1, FORWARD).lost(), passed(2, FORWARD));
        assertThat(update(messages, 5000).sampled().messages()).isEqualTo(messages);
    }

    private static TrafficObserver.Update update(List<MessageEvent> messages, long counted) {
        var flow = new TrafficObserver.Flow(FORWARD, Map.of("append", counted), 100 * counted);
        return new TrafficObserver.Update(messages, List.of(flow));
    }

    private static MessageEvent passed(long number, RelayLink link) {
        return new MessageEvent(number, link, "append", 2, number, 1, Map.of(), MessageEvent.Status.PASSED, 0, 0);
    }
}

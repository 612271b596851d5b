package turtlelab.features.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.api.WatchResponse;

class WatchTallyTest {
    private final WatchTally tally = new WatchTally();

    /** Delivers events such as {@code a2}, which is the key a at revision 2. */
    private void deliver(String events) {
        for (var event : events.split(" ", -1)) {
            var response = WatchResponse.newBuilder();
            response.addEventsBuilder()
                    .getKvBuilder()
                    .setKey(ByteString.copyFromUtf8(event.substring(0, 1)))
                    .setModRevision(Long.parseLong(event.substring(1)));
            tally.accept(response.build(), "");
        }
    }

    @ParameterizedTest
    @CsvSource({"a2 b2 a3, true", "a2 a3, false", "a2 a3 a4 a5, false"})
    void everyEventCounts(String events, boolean areThree) {
        deliver(events);
        assertThat(tally.hasReceived(3)).isEqualTo(areThree);
    }

    @ParameterizedTest
    @CsvSource({"a2 b2 a2, came twice", "a3 b2 c4, out of order"})
    void aRepeatedOrLateEventFails(String events, String message) {
        deliver(events);
        assertThatThrownBy(() -> tally.hasReceived(3)).hasMessageContaining(message);
    }

    @Test
    void aWatchThatEndsEarlyFailsWithItsReason() {
        tally.accept(WatchResponse.getDefaultInstance(), "permission denied");

        assertThat(tally.isCompacted()).isFalse();
        assertThatThrownBy(() -> tally.hasReceived(1)).hasMessageContaining("permission denied");
    }
}

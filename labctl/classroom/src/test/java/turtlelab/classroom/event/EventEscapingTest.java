package turtlelab.classroom.event;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import turtlelab.common.base.Json;

class EventEscapingTest {
    @Test
    void jsonEscapesControlCharactersAndKeepsTheirValue() {
        var text = new String(new int[] {0x9b, 0x202e, 0x7f, 'ü'}, 0, 4);
        var escaped = "\\u009b\\u202e\\u007fü";
        var timedEvent = new TimedEvent(1, new LabEvent.Caption(text));
        assertThat(EventJson.write(timedEvent)).contains(escaped);
        assertThat(EventJson.read(EventJson.write(timedEvent))).contains(timedEvent);
        assertThat(Json.write(text)).contains(escaped);
    }
}

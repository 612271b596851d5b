package turtlelab.classroom.slowmotion;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.fixture.PausedLabFixture;

class StageEventEmitterTest extends PausedLabFixture {
    @Test
    void onlyARejectionSinceTheLastReportIsShownAndOnlyOnce() {
        var events = new ArrayList<LabEvent>();
        var emitter = new StageEventEmitter("turtle2", events::add);
        turtle(2).refuse("turtle1", "append", "refuses an old one");
        emitter.emit(time.nodes().get("turtle2"), true);

        turtle(2).refuse("turtle3", "vote", "refuses a new one");
        emitter.emit(time.nodes().get("turtle2"), true);
        emitter.emit(time.nodes().get("turtle2"), true);

        assertThat(events)
                .containsExactly(new LabEvent.Rejection("turtle3", "turtle2", "vote", 2, 0, "refuses a new one"));
    }
}

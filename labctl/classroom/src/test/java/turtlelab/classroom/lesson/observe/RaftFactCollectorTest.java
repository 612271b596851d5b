package turtlelab.classroom.lesson.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import turtlelab.classroom.fixture.PausedLabFixture;
import turtlelab.classroom.lesson.check.LabFact;
import turtlelab.classroom.lesson.format.LessonFixtures;

class RaftFactCollectorTest extends PausedLabFixture {
    private Map<String, String> collect(String condition) throws InterruptedException {
        var facts = new HashMap<String, String>();
        new RaftFactCollector(lab, LessonFixtures.with("healthy: 2", condition).parse()).addTo(facts);
        return facts;
    }

    @Test
    void anEntryIsFoundAtTheNodesThatHaveIt() throws Exception {
        propose("color");
        time.deliverHeld(Optional.of(2L));

        assertThat(collect("entry: color, replicas: 2"))
                .containsEntry(LabFact.TIME.key(), "paused")
                .containsEntry(LabFact.ROLE.key("turtle1"), "leader")
                .containsEntry(LabFact.ENTRY_INDEX.key("turtle3", "color"), "2")
                .containsEntry(LabFact.COMMIT_INDEX.key("turtle3"), "1")
                .doesNotContainKey(LabFact.ENTRY_INDEX.key("turtle2", "color"));
    }

    @Test
    void aLessonThatChecksNothingOfRaftGetsNoFacts() throws Exception {
        assertThat(collect("healthy: 3")).isEmpty();
    }
}

package turtlelab.labctl.teach.canary;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import turtlelab.classroom.incident.canary.CanaryProcess;

class CanaryTest {
    @Test
    void theClassroomStartsThisClass() {
        assertThat(CanaryProcess.MAIN_CLASS).isEqualTo(Canary.class.getName());
    }
}

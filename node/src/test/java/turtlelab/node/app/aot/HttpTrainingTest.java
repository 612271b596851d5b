package turtlelab.node.app.aot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.RefusingPort;

class HttpTrainingTest {
    /** On a busy machine the first request is sent before the node listens. */
    @Test
    void aNodeThatDoesNotListenYetIsNotHealthyYet() throws Exception {
        try (var port = new RefusingPort();
                var practice = new HttpTraining(List.of(port.url()))) {
            assertThat(practice.isHealthy(port.url())).isFalse();
        }
    }
}

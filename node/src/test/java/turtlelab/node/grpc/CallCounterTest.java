package turtlelab.node.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import org.junit.jupiter.api.Test;

class CallCounterTest {
    @Test
    void everyEndButOkIsAFailure() {
        var counter = new CallCounter();
        counter.end(Status.Code.OK);
        counter.end(Status.Code.NOT_FOUND);
        counter.end(Status.Code.UNAVAILABLE);
        assertThat(counter.failed()).isEqualTo(2);
    }
}

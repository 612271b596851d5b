package turtlelab.etcdctl.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GrpcWarmUpTest {

    @Test
    void thePutMakesAWholeRoundTrip() {
        assertThat(GrpcWarmUp.run()).isTrue();
    }
}

package turtlelab.node.grpc.stream;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SendBufferTest {

    @Test
    void aStreamThatEndsReturnsWhatItHasNotSent() throws Exception {
        var budget = new SendBudget(1 << 20);
        int window = budget.window();
        var buffer = new SendBuffer(budget, new ProtobufFormat());
        long amount = buffer.add(1 << 18);
        assertThat(budget.window()).isLessThan(window);

        buffer.close();
        assertThat(budget.window()).isEqualTo(window);
        buffer.release(amount);
        assertThat(budget.window()).isEqualTo(window);
    }
}

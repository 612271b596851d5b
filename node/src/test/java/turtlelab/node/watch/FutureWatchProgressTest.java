package turtlelab.node.watch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FutureWatchProgressTest {
    @Test
    void noProgressIsReportedBeforeAWatchsStart() {
        var fixture = new WatchFixture();
        var client = fixture.client();
        client.sends(WatchFixture.watch("a", 4));

        for (int i = 0; i < 2; i++) {
            fixture.put("b", "");
            client.sends(new WatchStreamRequest.Progress());
            fixture.run();
        }

        assertThat(client.received)
                .containsExactly(
                        new WatchStreamResponse.Created(0, 1),
                        new WatchStreamResponse.Progress(WatchStreamResponse.ALL, 3));
    }
}

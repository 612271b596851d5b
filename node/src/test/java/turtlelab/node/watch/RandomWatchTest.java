package turtlelab.node.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.mvcc.KeyRange;

/** Tests watch order and completeness under random operations. */
class RandomWatchTest {
    private final WatchFixture fixture = new WatchFixture();

    /** Fast and slow clients with random ranges and starts, compared with the full history. */
    @Test
    void everyWatchReceivesItsWholeHistoryExactlyOnceAndInOrder() {
        var random = new Random(23);
        var all = WatchStreamRequest.Options.ALL;
        var happened = new ArrayList<String>();
        var expected = new HashMap<WatchFixture.Client, Map<Long, WatchStreamRequest.Create>>();
        for (int round = 0; round < 3_000; round++) {
            var key = "k" + random.nextInt(30);
            fixture.put(key, "" + round);
            happened.add(key + "=" + round + "@" + (round + 2));
            if (random.nextInt(10) == 0) {
                var client = fixture.client();
                var requests = new HashMap<Long, WatchStreamRequest.Create>();
                for (long id = 1; id <= 1 + random.nextInt(5); id++) {
                    var start = 1 + random.nextInt(round + 50);
                    var request = new WatchStreamRequest.Create(range(random), start, id, all);
                    requests.put(id, request);
                    client.sends(request);
                }
                expected.put(client, requests);
            }
            for (var client : expected.keySet()) {
                if (random.nextInt(20) == 0) {
                    client.accepts(random.nextInt(5));
                }
            }
            if (random.nextInt(3) == 0) {
                fixture.run();
            }
        }
        expected.keySet().forEach(client -> client.accepts(Integer.MAX_VALUE));
        fixture.run();
        expected.forEach((client, requests) -> requests.forEach(
                (id, request) -> assertThat(client.events(id)).isEqualTo(expected(happened, request))));
    }

    private static List<String> expected(List<String> happened, WatchStreamRequest.Create request) {
        return happened.stream()
                .filter(event -> request.range().contains(Bytes.utf8(event.split("=", 2)[0]))
                        && Long.parseLong(event.split("@", 2)[1]) >= request.start())
                .map(event -> "PUT " + event)
                .toList();
    }

    private static KeyRange range(Random random) {
        var key = Bytes.utf8("k" + random.nextInt(30));
        return switch (random.nextInt(3)) {
            case 0 -> KeyRange.single(key);
            case 1 -> new KeyRange(key, Bytes.wrap(new byte[] {0}));
            default -> new KeyRange(key, Bytes.utf8("k" + random.nextInt(30) + "~"));
        };
    }
}

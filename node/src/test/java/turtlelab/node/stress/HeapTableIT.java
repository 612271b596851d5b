package turtlelab.node.stress;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.ServerProcess;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.common.fixture.ThoroughMode;
import turtlelab.node.app.TestNode;

/**
 * Tests real processes under overload: a node serves each request or rejects it with a reason,
 * never exits, and after a kill restarts with every acknowledged write. Cells marked {@code x} run
 * briefly, the first of them always; {@code -Dheap.table=60} runs all cells for that many seconds
 * each.
 */
@Tag(LongTags.LOAD)
final class HeapTableIT {
    private static final String TABLE = """
            MB   small  100kB  1MB  keys  watches
            128    -      x     x     -      x
            256    -      -     -     -      -
            512    -      -     -     -      -
            """;

    private static final Map<String, Supplier<StressLoad>> LOADS = Map.of(
            "small", () -> new WritersLoad(1000, 100),
            "100kB", () -> new WritersLoad(512, 100_000),
            "1MB", () -> new WritersLoad(128, 1_000_000),
            "keys", NewKeysLoad::new,
            "watches", WatchersLoad::new);

    private static final int SECONDS = Integer.getInteger("heap.table", 0);
    private static final int CONCURRENCY = ThoroughMode.times(1, 3);
    private static final Duration SHORT_RUN = Duration.ofSeconds(1);

    @TempDir
    private Path directory;

    record Cell(int heap, String load) {
        @Override
        public String toString() {
            return heap + " MB, " + load;
        }
    }

    static List<Cell> cells() {
        var cells = new ArrayList<Cell>();
        var lines = TABLE.lines().map(line -> line.split(" +", -1)).toList();
        for (var line : lines.subList(1, lines.size())) {
            for (int i = 1; i < line.length; i++) {
                if (SECONDS > 0 || (line[i].equals("x") && cells.size() < CONCURRENCY)) {
                    cells.add(new Cell(Integer.parseInt(line[0]), lines.getFirst()[i]));
                }
            }
        }
        return cells;
    }

    @ParameterizedTest
    @MethodSource("cells")
    void itServesOrRefusesAndStartsAgain(Cell cell) throws Exception {
        var node = new TestNode(directory, TestNetwork.allocate(), 1);
        var load = LOADS.get(cell.load).get();
        try (var process = start(node, cell)) {
            load.run(address(node), SECONDS > 0 ? Duration.ofSeconds(SECONDS) : SHORT_RUN);
            assertThat(process.isAlive()).as(process::output).isTrue();
            assertThat(load.refusals().withoutReason()).isEmpty();
            process.kill();
            process.exitWithin(10);
        }
        try (var _ = start(node, cell)) {
            var channel =
                    NettyChannelBuilder.forAddress(address(node)).usePlaintext().build();
            assertThat(load.missing(channel)).isEmpty();
            end(channel);
        }
    }

    /** Returns when it has elected itself and serves. */
    private ServerProcess start(TestNode node, Cell cell) throws Exception {
        var process = ServerProcess.startTurtled(
                directory.resolve("log"), Map.of("TURTLED_HEAP", cell.heap + "m"), node.flags(node.entry()));
        eventually(
                "the node serves or has exited",
                () -> !process.isAlive() || node.fetch("/health").contains("health"));
        assertThat(process.isAlive()).as(process::output).isTrue();
        return process;
    }

    private static InetSocketAddress address(TestNode node) {
        return new InetSocketAddress(node.host(), 2379);
    }

    private static void end(ManagedChannel channel) throws InterruptedException {
        channel.shutdownNow().awaitTermination(TestTimeouts.seconds(20), TimeUnit.SECONDS);
    }
}

package turtlelab.node.app.maintenance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import turtlelab.common.base.Json;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.common.fixture.ThoroughMode;
import turtlelab.node.app.TestNode;

/**
 * Tests that a member with a damaged or truncated file either starts with all its data, or names
 * the damage and changes nothing.
 */
class SeededDamageIT {
    private static final TestNetwork NETWORK = TestNetwork.allocate();
    private static final int KEYS = 40;
    private static final String STATE = "member/state.mv";
    private static final String ALL_KEYS = "{\"key\":\"AA==\",\"range_end\":\"AA==\"}";

    private static DataDirImage stopped;
    private static DataDirImage killed;
    private static List<JsonNode> data;

    @TempDir
    private Path directory;

    /** Three runs and two WAL segments, so that the state has several chunks and is needed. */
    @BeforeAll
    static void write(@TempDir Path folder) throws Exception {
        var random = new SplittableRandom(1);
        for (int run = 0; run < 3; run++) {
            try (var node = new TestNode(folder, NETWORK, 1)) {
                node.start(node.entry());
                node.awaitHealth();
                for (int i = 0; i < KEYS; i++) {
                    var value = new byte[run == 0 ? 30_000 : 300];
                    random.nextBytes(value);
                    var base64 = Base64.getEncoder();
                    var key = base64.encodeToString((run + "/" + i).getBytes(UTF_8));
                    node.v3(
                            "/kv/put",
                            "{\"key\":\"%s\",\"value\":\"%s\"}".formatted(key, base64.encodeToString(value)));
                    assertThat(node.put(run + "/" + i, "value" + i)).isTrue();
                }
                data = dataOf(node);
                killed = DataDirImage.of(node.directory());
            }
        }
        assertThat(data.getFirst()).hasSize(3 * KEYS);
        stopped = DataDirImage.of(folder.resolve("n1"));
    }

    static IntStream seeds() {
        int first = Integer.getInteger("damage.first", 0);
        return IntStream.range(first, first + Integer.getInteger("damage.seeds", ThoroughMode.times(36, 900)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag(LongTags.SEARCH)
    void itStartsWithAllItsDataOrChangesNothing(int seed) throws Exception {
        var random = new SplittableRandom(seed);
        var image = random.nextBoolean() ? stopped : killed;
        var names = List.copyOf(image.files().keySet());
        var file = seed % 3 == 0 ? STATE : names.get(random.nextInt(names.size()));
        var bytes = Objects.requireNonNull(image.files().get(file)).toByteArray();
        int at = position(bytes, random);
        switch (random.nextInt(3)) {
            case 0 -> bytes = Arrays.copyOf(bytes, at);
            case 1 -> bytes[at] = (byte) (bytes[at] ^ (1 << random.nextInt(Byte.SIZE)));
            default -> Arrays.fill(bytes, at, Math.min(bytes.length, at + 512), (byte) 'x');
        }
        var refusal = start(image.with(file, bytes));
        refusal.ifPresent(it -> assertThat(it)
                .as("%s at %d", file, at)
                .contains("labctl replace")
                .containsAnyOf("state.mv", "wal", "identity"));
    }

    @Test
    void aDamagedHeaderOfTheNewestChunkIsNamed() throws Exception {
        var bytes = Objects.requireNonNull(stopped.files().get(STATE)).toByteArray();
        var header = Pattern.compile("chunk:(\\w+),")
                .matcher(new String(bytes, ISO_8859_1))
                .results()
                .filter(it -> it.start() % 4096 == 0)
                .max(Comparator.comparingInt(it -> Integer.parseInt(it.group(1), 16)))
                .orElseThrow();
        bytes[header.start()]++;
        assertThat(start(stopped.with(STATE, bytes)).orElseThrow()).contains("state.mv is damaged");
    }

    @Test
    void aChangedValueIsNamed() throws Exception {
        var text = new String(Objects.requireNonNull(stopped.files().get(STATE)).raw(), ISO_8859_1);
        assertThat(start(stopped.with(STATE, text.replace("value7", "valueX").getBytes(ISO_8859_1)))
                        .orElseThrow())
                .contains("checksum mismatch");
    }

    /** A third each at the beginning, at the end of what was written, and anywhere in that. */
    private static int position(byte[] bytes, SplittableRandom random) {
        int end = bytes.length;
        while (bytes[end - 1] == 0) {
            end--;
        }
        int near = random.nextInt(Math.min(end, 1 << random.nextInt(6, 15)));
        return switch (random.nextInt(3)) {
            case 0 -> near;
            case 1 -> end - 1 - near;
            default -> random.nextInt(end);
        };
    }

    /** Returns the reason if the start is refused. */
    private Optional<String> start(DataDirImage image) throws Exception {
        try (var node = new TestNode(directory, NETWORK, 1)) {
            image.writeTo(node.directory());
            var refusal = catchThrowable(() -> node.start(node.entry()));
            if (refusal != null) {
                assertThat(refusal).isInstanceOf(Exception.class);
                assertThat(DataDirImage.of(node.directory()).differencesTo(image))
                        .as("%s", refusal)
                        .isEmpty();
                return Optional.of(String.valueOf(refusal.getMessage()));
            }
            node.awaitHealth();
            assertThat(dataOf(node).equals(data)).as("has all its data").isTrue();
            return Optional.empty();
        }
    }

    private static List<JsonNode> dataOf(TestNode node) throws Exception {
        return List.of(
                Json.read(node.v3("/kv/range", ALL_KEYS)).path("kvs"),
                Json.read(node.fetch("/v2/keys/?recursive=true&quorum=true")));
    }
}

package turtlelab.node.grpc.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessageLengthsTest {
    private final MessageLengths lengths = new MessageLengths();

    @Test
    void aLengthIsKnownBeforeAnyOfItsBytesCame() {
        assertThat(read(0, 0, 1, 0)).isEqualTo(MessageLengths.NONE);
        assertThat(lengths.isComplete()).isFalse();
        assertThat(read(2)).isEqualTo(65_538);
        assertThat(lengths.isComplete()).isFalse();
    }

    @Test
    void ofSeveralInOneFrameTheLongestCounts() {
        assertThat(read(0, 0, 0, 0, 1, 9, 0, 0, 0, 0, 3, 9, 9, 9, 0, 0, 0, 0, 0))
                .isEqualTo(3);
        assertThat(lengths.isComplete()).isTrue();
    }

    @Test
    void aCompressedMessageHasAnUnknownLength() {
        assertThat(read(1, 0, 0, 0, 1)).isEqualTo(MessageLengths.UNKNOWN);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void itDoesNotMatterWhereFramesAreCut(long seed) {
        var random = new Random(seed);
        var announced = new ArrayList<Long>();
        var stream = Unpooled.buffer();
        for (int i = 0; i < 50; i++) {
            long length = random.nextInt(40);
            announced.add(length);
            stream.writeByte(0).writeInt((int) length).writeZero((int) length);
        }
        List<Long> seen = new ArrayList<>();
        while (stream.isReadable()) {
            long length = lengths.read(stream.readSlice(Math.min(random.nextInt(5), stream.readableBytes())));
            if (length != MessageLengths.NONE) {
                seen.add(length);
            }
        }
        assertThat(seen).isEqualTo(announced);
        assertThat(lengths.isComplete()).isTrue();
    }

    private long read(int... bytes) {
        var data = Unpooled.buffer();
        for (int next : bytes) {
            data.writeByte(next);
        }
        return lengths.read(data);
    }
}

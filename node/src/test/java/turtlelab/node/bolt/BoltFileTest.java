package turtlelab.node.bolt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.node.base.Bytes;

/** Tests that trees of every height round-trip, and that format violations are rejected. */
class BoltFileTest {
    private static final int FIRST_LEAF = 4 * BoltPage.SIZE;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"0,8,0", "1,8,0", "3000,8,100", "400,1000,3000", "5,8,300000", "60,9000,0"})
    void whatWasWrittenIsReadAgain(int count, int keyBytes, int valueBytes) throws IOException {
        var content = content(count, keyBytes, i -> valueBytes * (i % 3) / 2);
        var recordingSink = new RecordingSink(new ArrayList<>());
        content.writeTo(recordingSink);

        assertThat(read(written(content))).isEqualTo(recordingSink.all());
    }

    @Test
    void noBranchHasASingleChild() throws IOException {
        for (int count = 1; count < 100; count++) {
            var file = written(content(count, 1000, _ -> 3000));
            assertThat(branches(file)).allMatch(at -> file.getShort(at + 10) > 1);
        }
    }

    @Test
    void valuesOfHalfAPageDoNotDoubleTheFile() throws IOException {
        assertThat(new BoltWriter(content(1000, 8, _ -> 2100)).size()).isLessThan(2100 * 1200);
    }

    @Test
    void aPageThatPointsAtItselfEndsWithAnError() throws IOException {
        var file = usual();
        var branch = branches(file).getFirst();
        file.putLong(branch + BoltPage.HEADER + 8, branch / BoltPage.SIZE);

        assertRefused(file, "page " + branch / BoltPage.SIZE + " is reached twice");
    }

    @Test
    void aPageBeyondTheEndIsRefused() throws IOException {
        var file = usual();
        assertRefused(file.putLong(branches(file).getFirst() + BoltPage.HEADER + 8, 9999), "page 9999");
    }

    @Test
    void aBranchThatHasLostAChildIsRefused() throws IOException {
        var file = usual();
        var count = branches(file).getFirst() + 10;
        file.putShort(count, (short) (file.getShort(count) - 1));

        assertRefused(file, "is neither used nor free");
    }

    @Test
    void keysOutOfOrderAreRefused() throws IOException {
        var file = usual();
        var element = FIRST_LEAF + BoltPage.HEADER;
        assertRefused(file.put(element + file.getInt(element + 4), (byte) 9), "out of order");
    }

    @Test
    void aValueThatIsLongerThanItsPageIsRefused() throws IOException {
        assertRefused(usual().putInt(FIRST_LEAF + BoltPage.HEADER + 12, -1), "beyond its end");
    }

    @Test
    void aDamagedFirstPageIsNotMadeUpForByTheOther() throws IOException {
        assertRefused(usual().put(BoltPage.SIZE + 60, (byte) 1), "page 1 has a wrong checksum");
    }

    @Test
    void aTruncatedFileReportsHowMuchIsMissing() throws IOException {
        var file = usual();
        assertRefused(
                ByteBuffer.wrap(Arrays.copyOf(bytes(file), 9000)),
                "truncated after 9000 of " + file.capacity() + " bytes");
    }

    @Test
    void aConcurrentWriterIsDetected() throws IOException {
        var path = Files.write(folder.resolve("db"), bytes(usual()));
        try (var channel = FileChannel.open(path)) {
            var file = BoltFile.open(channel);
            assertThat(file.hasChanged()).isFalse();
            Files.write(path, bytes(written(content(1, 8, _ -> 0))));
            assertThat(file.hasChanged()).isTrue();
        }
    }

    private void assertRefused(ByteBuffer file, String message) {
        assertThatThrownBy(() -> read(file))
                .isInstanceOf(CorruptBoltException.class)
                .hasMessageContaining(message);
    }

    private static ByteBuffer usual() throws IOException {
        return written(content(300, 8, _ -> 100));
    }

    private static BoltWriter.Content content(int count, int keyBytes, IntUnaryOperator valueBytes) {
        return sink -> {
            sink.bucket(Bytes.utf8("empty"));
            sink.bucket(Bytes.utf8("full"));
            for (int i = 0; i < count; i++) {
                var value = new byte[valueBytes.applyAsInt(i)];
                Arrays.fill(value, (byte) (0x80 | i));
                sink.entry(Bytes.wrap(Arrays.copyOf(Bytes.of(i).raw(), keyBytes)), Bytes.wrap(value));
            }
        };
    }

    private static ByteBuffer written(BoltWriter.Content content) throws IOException {
        var writer = new BoltWriter(content);
        var file = ByteBuffer.allocate((int) writer.size()).order(ByteOrder.LITTLE_ENDIAN);
        writer.write(file::put);
        assertThat(file.hasRemaining()).isFalse();
        return file;
    }

    private static byte[] bytes(ByteBuffer file) {
        var bytes = new byte[file.capacity()];
        file.get(0, bytes);
        return bytes;
    }

    /** The offsets of the branch pages. */
    private static List<Integer> branches(ByteBuffer file) {
        return IntStream.iterate(0, at -> at < file.capacity(), at -> at + BoltPage.SIZE)
                .filter(at -> file.getLong(at) == at / BoltPage.SIZE && file.getShort(at + 8) == BoltPage.BRANCH)
                .boxed()
                .toList();
    }

    private List<Bytes> read(ByteBuffer file) throws IOException {
        var recordingSink = new RecordingSink(new ArrayList<>());
        try (var channel = FileChannel.open(Files.write(folder.resolve("db"), bytes(file)))) {
            BoltFile.open(channel).read(recordingSink);
        }
        return recordingSink.all();
    }

    private record RecordingSink(List<Bytes> all) implements BoltSink {
        @Override
        public void bucket(Bytes name) {
            all.add(name);
        }

        @Override
        public void entry(Bytes key, Bytes value) {
            all.addAll(List.of(key, value));
        }
    }
}

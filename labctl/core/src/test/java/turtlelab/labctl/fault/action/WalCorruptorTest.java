package turtlelab.labctl.fault.action;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WalCorruptorTest {
    @TempDir
    Path data;

    private final byte[] bytes = new byte[200_000];
    private Path newest;

    @BeforeEach
    void writeTwoFiles() throws IOException {
        Arrays.fill(bytes, 0, 100, (byte) 7);
        var folder = Files.createDirectories(data.resolve("member/wal"));
        Files.write(folder.resolve("0-0.wal"), bytes);
        newest = Files.write(folder.resolve("1-9.wal"), bytes);
    }

    @Test
    void oneByteInTheMiddleOfTheRecordsIsFlipped() throws Exception {
        new WalCorruptor(data.resolve("member/wal")).flipByte();
        bytes[49] = ~7;
        assertThat(newest).hasBinaryContent(bytes);
    }

    @Test
    void theEndOfTheLastRecordIsLost() throws Exception {
        new WalCorruptor(data.resolve("member/wal")).cutTail();
        Arrays.fill(bytes, 84, 100, (byte) 0);
        assertThat(newest).hasBinaryContent(bytes);
    }
}

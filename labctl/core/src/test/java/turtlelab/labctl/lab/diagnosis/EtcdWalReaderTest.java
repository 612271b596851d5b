package turtlelab.labctl.lab.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the reader on WALs that are written here. {@code EvidenceCasesIT} has those of the real etcd. */
class EtcdWalReaderTest {
    @TempDir
    Path folder;

    /** Each record is {@code eINDEX} for an entry, or {@code sINDEX/TERM} for a snapshot. */
    private static byte[] writeWal(String records) {
        var crc = new CRC32C();
        var wal = ByteBuffer.allocate(1024).order(ByteOrder.LITTLE_ENDIAN);
        for (var record : records.split(" ", -1)) {
            boolean isEntry = record.startsWith("e");
            byte index = (byte) (record.charAt(1) - '0');
            var data = isEntry
                    ? new byte[] {0x10, 2, 0x18, index}
                    : new byte[] {0x08, index, 0x10, (byte) (record.charAt(3) - '0')};
            crc.update(data);
            wal.putLong(14 | 0x82L << 56).put(new byte[] {0x08, (byte) (isEntry ? 2 : 5), 0x10});
            for (int shift = 0; shift < 35; shift += 7) {
                wal.put((byte) ((crc.getValue() >> shift & 0x7f) | (shift < 28 ? 0x80 : 0)));
            }
            wal.put(new byte[] {0x1a, 4}).put(data).putShort((short) 0);
        }
        return wal.array();
    }

    private String read(byte[] wal) throws IOException {
        return new EtcdWalReader()
                .readSegment(Files.write(folder.resolve("0.wal"), wal))
                .orElse("complete");
    }

    @ParameterizedTest
    @CsvSource({
        "s0/0 e1 e2 e3 s3/2 e4, complete",
        "s0/0 e1 e2 e3 e2 e3 e4, complete",
        "s0/0 e1 e2 e5, lacks the entries 3 to 4",
        "s0/0 e1 e2 s2/1 e3, got keys from a snapshot",
        "s0/0 e1 s7/2, got keys from a snapshot"
    })
    void onlyAWalWithTheWholeHistoryIsEnough(String records, String verdict) throws IOException {
        assertThat(read(writeWal(records))).contains(verdict);
    }

    @Test
    void aChangedByteAndACutRecordAreDamage() throws IOException {
        var wal = writeWal("s0/0 e1 e2");
        assertThat(read(Arrays.copyOf(wal, 60))).isEqualTo("it is damaged after entry 1");
        wal[67]++;
        assertThat(read(wal)).isEqualTo("it is damaged after entry 1");
    }
}

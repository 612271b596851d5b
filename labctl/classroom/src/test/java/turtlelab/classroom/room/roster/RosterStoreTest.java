package turtlelab.classroom.room.roster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.room.message.PrivateJsonFile;

class RosterStoreTest {
    private Path file;
    private RosterFixture room;
    private String ada;

    @BeforeEach
    void open(@TempDir Path folder) {
        file = folder.resolve("room.jsonl");
        room = new RosterFixture(RosterStore.in(new PrivateJsonFile(file)));
        ada = room.join("Ada");
        room.at(ada, 2, false, 1, 30);
        room.roster.save();
    }

    @Test
    void codeAndRowsOutliveTheServerAndADamagedLine() throws IOException {
        Files.writeString(file, "{\"seat\":2,\"na", StandardOpenOption.APPEND);
        var again = room.reopened();
        assertThat(again.code()).isEqualTo(room.roster.code());
        assertThat(again.rows()).hasSize(1).isEqualTo(room.roster.rows());
    }

    @Test
    void theFileIsTheTrainersAloneAndHoldsNoTokenOrAddress() throws IOException {
        assertThat(Files.readString(file)).contains("Ada").doesNotContain(ada, "127.0.0.1");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void afterADayAllIsGone() {
        room.pass(Duration.ofHours(24).plusSeconds(1));
        var again = room.reopened();
        assertThat(again.rows()).isEmpty();
        assertThat(again.code()).isNotEqualTo(room.roster.code());
        assertThat(file).doesNotExist();
    }

    @Test
    void aRoomThatStaysOpenForgetsSeatBySeat() throws IOException {
        room.pass(Duration.ofHours(23));
        room.join("Bob");
        room.pass(Duration.ofHours(2));
        room.roster.save();
        assertThat(Files.readString(file)).contains("Bob").doesNotContain("Ada");
    }

    @Test
    void aSeatStoredWithoutDetailsIsRead() throws IOException {
        var line = """
                {"seat":2,"name":"Bob","digest":"d","at":{"lesson":"quorum","step":1,"met":false,\
                "attempts":0,"hints":0,"seconds":0,"version":"1"},"settled":0,"heard":%d,\
                "hand":{"since":0,"question":""},"farewell":""}
                """.formatted(room.now.toEpochMilli());
        Files.writeString(file, line, StandardOpenOption.APPEND);

        assertThat(RosterCsv.of(room.reopened().rows())).contains("2,Bob,quorum,1,0,0,0,working");
    }
}

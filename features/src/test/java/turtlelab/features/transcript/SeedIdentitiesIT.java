package turtlelab.features.transcript;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.LongTags;

/** A test that reproduces the second seed's last listing, with Debian's etcdctl and ours. */
@Tag(LongTags.EXTENDED)
class SeedIdentitiesIT {

    @TempDir
    Path folder;

    @BeforeAll
    static void build() throws Exception {
        TranscriptRunner.build();
    }

    @Test
    void membersAddedAtThePostsTimestampsGetItsMemberIds() throws IOException {
        TranscriptRunner.clocked(folder, List.of(TranscriptRunner.Etcdctl.DEBIANS, TranscriptRunner.Etcdctl.OURS))
                .run("", "identities.transcript");
    }
}

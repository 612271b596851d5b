package turtlelab.features.transcript;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.ThoroughMode;

/** A test that reproduces the second seed's last listing, with Debian's etcdctl and ours. */
class SeedIdentitiesIT {

    @TempDir Path folder;

    @BeforeAll
    static void build() throws Exception {
        ThoroughMode.only("five nodes grow once more; the IDs themselves have tests in node");
        TranscriptRunner.build();
    }

    @Test
    void membersAddedAtThePostsTimestampsGetItsMemberIds() throws IOException {
        TranscriptRunner.clocked(
                        folder,
                        List.of(TranscriptRunner.Etcdctl.DEBIANS, TranscriptRunner.Etcdctl.OURS))
                .run("", "identities.transcript");
    }
}

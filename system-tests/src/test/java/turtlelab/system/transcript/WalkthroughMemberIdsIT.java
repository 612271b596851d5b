package turtlelab.system.transcript;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.LongTags;

/** A test that reproduces the member IDs of a five-node etcd cluster, with Debian's etcdctl and ours. */
@Tag(LongTags.EXTENDED)
class WalkthroughMemberIdsIT {

    @TempDir
    Path folder;

    @BeforeAll
    static void build() throws Exception {
        TranscriptRunner.build();
    }

    @Test
    void membersAddedAtKnownTimesGetTheIdsThatEtcdGaveThem() throws IOException {
        TranscriptRunner.clocked(folder, List.of(TranscriptRunner.Etcdctl.DEBIANS, TranscriptRunner.Etcdctl.OURS))
                .run("", "identities.transcript");
    }
}

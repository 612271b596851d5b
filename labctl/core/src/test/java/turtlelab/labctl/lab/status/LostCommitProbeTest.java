package turtlelab.labctl.lab.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.common.text.LogPhrases;
import turtlelab.labctl.fixture.FakeLabFixture;

class LostCommitProbeTest extends FakeLabFixture {

    @Test
    void onlyAConflictWithTheCurrentLeaderCounts() throws Exception {
        up(3);
        var healthy = status();
        var leader = healthy.leader().orElseThrow().status().orElseThrow();
        var id = Long.toHexString(leader.memberId());
        var cutOff = healthy.with(List.of(healthy.report(node(3)).with(Symptom.NO_LEADER, "it knows no leader")));

        driver.appendToLog(node(3), LogPhrases.lostCommit(id, leader.term() - 1));
        assertThat(provider.diagnose(cutOff).explain("lab")).doesNotContain("labctl replace");

        driver.appendToLog(node(3), LogPhrases.lostCommit(id, leader.term()));
        assertThat(provider.diagnose(cutOff).explain("lab"))
                .contains("may now exist only here", "labctl replace turtle3");
    }
}

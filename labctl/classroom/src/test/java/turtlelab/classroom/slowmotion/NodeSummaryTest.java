package turtlelab.classroom.slowmotion;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import turtlelab.classroom.slowmotion.NodeSummary.Change;

class NodeSummaryTest {

    @Test
    void aCommitIndexThatDifferedBeforeTheMoveIsNoEffectOfTheRule() {
        assertThat(new Change(at(7), at(7)).compareWith(new Change(at(5), at(5))))
                .isEmpty();
    }

    @Test
    void theCommitIndexWithWhichANodeStartsIsNoEffectOfTheRule() {
        assertThat(new Change(null, at(7)).compareWith(new Change(null, at(5)))).isEmpty();
    }

    @Test
    void aMoveThatCommitsInOnlyOneRunIsADifference() {
        var stays = new Change(at(7), at(7));
        var commits = new Change(at(7), at(9));

        assertThat(stays.compareWith(commits)).containsExactly("commit 7");
        assertThat(commits.compareWith(stays)).containsExactly("commit 9");
    }

    private static NodeSummary at(int commit) {
        return new NodeSummary("role", "vote", "response", "log", "commit " + commit, "read");
    }
}

package turtlelab.judge.rule;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import turtlelab.judge.history.Change;
import turtlelab.judge.stage.Story;
import turtlelab.judge.verdict.Promise;

class WatchRuleTest {
    private static final Change X = new Change(2, "x", "1", 1, 0);
    private static final Change WITH_X = new Change(2, "y", "2", 1, 0);
    private static final Change Z = new Change(3, "z", "3", 1, 0);

    private final Story story = new Story().told("a", X, WITH_X, Z);

    private String complaint() {
        return story.verdict().rulings().stream()
                .filter(it -> it.promise() == Promise.WATCHES)
                .toList()
                .toString();
    }

    @Test
    void messagesMayEndBetweenRevisions() {
        story.told("b", X, WITH_X).told("b", Z);
        assertThat(complaint()).contains("=kept");
    }

    @Test
    void aRevisionComesWhole() {
        story.told("b", X).told("b", WITH_X, Z);
        assertThat(complaint()).contains("split revision 2");
    }

    @Test
    void revisionsComeInOrder() {
        story.told("b", Z).told("b", X, WITH_X);
        assertThat(complaint()).contains("went back from revision 3 to 2");
    }

    @Test
    void nothingComesTwice() {
        story.told("a", Z);
        assertThat(complaint()).contains("reported twice");
    }

    @Test
    void nothingIsLeftOut() {
        story.told("b", X, Z);
        assertThat(complaint()).contains("b never reported that revision 2 puts y=2");
    }

    @Test
    void notEvenByAllAlike() {
        story.told("a", new Change(5, "z", "5", 3, 0));
        assertThat(complaint()).contains("from version 1 to 3");
    }

    @Test
    void allTellTheSame() {
        story.told("b", new Change(2, "x", "other", 1, 0));
        assertThat(complaint()).contains("another that revision 2 puts x=other");
    }

    @Test
    void aWatchThatStaysBehindProvesNothing() {
        story.got(3, "z", "3");
        assertThat(complaint()).contains("=nothing proved");
    }
}

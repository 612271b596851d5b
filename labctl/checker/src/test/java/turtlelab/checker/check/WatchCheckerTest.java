package turtlelab.checker.check;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import turtlelab.checker.fixture.HistoryBuilder;
import turtlelab.checker.history.ObservedChange;
import turtlelab.checker.result.Guarantee;

class WatchCheckerTest {
    private static final ObservedChange X = new ObservedChange(2, "x", "1", 1, 0);
    private static final ObservedChange WITH_X = new ObservedChange(2, "y", "2", 1, 0);
    private static final ObservedChange Z = new ObservedChange(3, "z", "3", 1, 0);

    private final HistoryBuilder history = new HistoryBuilder().delivered("a", X, WITH_X, Z);

    private String violation() {
        return history.verdict().results().stream()
                .filter(it -> it.guarantee() == Guarantee.WATCHES)
                .toList()
                .toString();
    }

    @Test
    void messagesMayEndBetweenRevisions() {
        history.delivered("b", X, WITH_X).delivered("b", Z);
        assertThat(violation()).contains("=kept");
    }

    @Test
    void aRevisionIsNeverSplit() {
        history.delivered("b", X).delivered("b", WITH_X, Z);
        assertThat(violation()).contains("split revision 2");
    }

    @Test
    void revisionsComeInOrder() {
        history.delivered("b", Z).delivered("b", X, WITH_X);
        assertThat(violation()).contains("went back from revision 3 to 2");
    }

    @Test
    void noEventIsDuplicated() {
        history.delivered("a", Z);
        assertThat(violation()).contains("reported twice");
    }

    @Test
    void noEventIsSkipped() {
        history.delivered("b", X, Z);
        assertThat(violation()).contains("b never reported that revision 2 puts y=2");
    }

    @Test
    void anEventThatAllWatchesSkipIsDetected() {
        history.delivered("a", new ObservedChange(5, "z", "5", 3, 0));
        assertThat(violation()).contains("from version 1 to 3");
    }

    @Test
    void allWatchesDeliverTheSameEvents() {
        history.delivered("b", new ObservedChange(2, "x", "other", 1, 0));
        assertThat(violation()).contains("another that revision 2 puts x=other");
    }

    @Test
    void aLaggingWatchIsInconclusive() {
        history.got(3, "z", "3");
        assertThat(violation()).contains("=nothing proved");
    }
}

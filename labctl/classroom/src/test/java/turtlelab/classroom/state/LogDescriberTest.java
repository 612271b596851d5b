package turtlelab.classroom.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import turtlelab.classroom.event.LabEvent;

class LogDescriberTest {
    private static final LabEvent.Clock PAUSED = new LabEvent.Clock(0, true, "");

    private static List<String> describe(LabViewState before, LabEvent.Log event) {
        return new LogDescriber(before)
                .describe(event).stream().map(LabEvent.Moment::text).toList();
    }

    @Test
    void anOverwriteIsAnnouncedButAnAppendIsNot() {
        var before = ViewFixtures.after(ViewFixtures.log("t2", 8, 8, 2, 2));

        assertThat(describe(before, ViewFixtures.log("t2", 8, 9, 3)))
                .containsExactly("t2 overwrites “k” of term 2 at index 9 with “k” of term 3");
        assertThat(describe(before, ViewFixtures.log("t2", 8, 9, 2, 3))).isEmpty();
    }

    @Test
    void aCommitIsAnnouncedOnlyInSlowMotion() {
        var before = ViewFixtures.after(ViewFixtures.log("t2", 8, 8, 2, 2));
        var commit = ViewFixtures.log("t2", 9, 9, 2);

        assertThat(describe(before, commit)).isEmpty();
        assertThat(describe(before.with(PAUSED), commit)).containsExactly("t2 commits “k”, up to index 9");
    }

    @Test
    void severalEntriesWithoutAKeyAreCounted() {
        var before = ViewFixtures.after(ViewFixtures.log("t2", 8, 8, 2), PAUSED);
        var entries = List.of(
                new LabEvent.Entry(9, 2, "name", "", Optional.empty()),
                new LabEvent.Entry(10, 2, "version", "", Optional.empty()));

        assertThat(describe(before, new LabEvent.Log("t2", Optional.of(10L), 10, 10, entries)))
                .containsExactly("t2 commits 2 entries, up to index 10");
    }
}

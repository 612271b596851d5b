package turtlelab.classroom.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgressStoreTest {
    @TempDir
    Path folder;

    @Test
    void anOfferReplacesTheEarlierOneAndKeepsOtherMessages() {
        var store = new ProgressStore(folder);
        store.setNotice("Hello");

        store.replaceOffer("first");
        store.replaceOffer("second");
        assertThat(store.notice()).contains("Hello\n\nsecond");

        store.replaceOffer("");
        assertThat(store.notice()).contains("Hello");
    }

    @Test
    void aDeadEndIsForgottenWithItsLesson() {
        var store = new ProgressStore(folder);
        store.setDeadEnd(true);
        store.setFailingCheck("Time was resumed.");
        assertThat(store.isAtDeadEnd()).isTrue();

        store.clear();
        assertThat(store.isAtDeadEnd()).isFalse();
    }
}

package turtlelab.node.soak.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import turtlelab.node.soak.cluster.SoakKeyState;

class SoakKeyModelTest {
    private static final WriteResult UNKNOWN = new WriteResult.Unknown("timed out");

    private final SoakKeyModel keyModel = new SoakKeyModel("k");

    @Test
    void whatWasAcknowledgedIsThere() {
        put("a", new WriteResult.Done(5));
        assertThat(violation("a", 5)).isEmpty();
        assertThat(keyModel.violation(Optional.empty()))
                .contains("key k has nothing, but \"a\" was acknowledged at 5, and nothing later");
        put("b", new WriteResult.Done(8));
        assertThat(violation("a", 5)).isPresent();
        assertThat(violation("b", 9)).as("put twice").isPresent();
    }

    @Test
    void anIndeterminateWriteMayBeThereOrNot() {
        put("a", new WriteResult.Done(5));
        put("b", UNKNOWN);
        assertThat(violation("a", 5)).isEmpty();
        assertThat(violation("b", 6)).isEmpty();
        keyModel.addWrite(Optional.empty(), UNKNOWN);
        assertThat(keyModel.violation(Optional.empty())).isEmpty();
    }

    @Test
    void whatWasRefusedIsNotThere() {
        put("a", new WriteResult.Done(5));
        put("b", new WriteResult.Refused("no leader"));
        assertThat(violation("b", 6)).isPresent();
    }

    @Test
    void whatWasDeletedStaysSo() {
        put("a", new WriteResult.Done(5));
        keyModel.addWrite(Optional.empty(), new WriteResult.Done(6));
        assertThat(keyModel.violation(Optional.empty())).isEmpty();
        assertThat(violation("a", 5)).isPresent();
    }

    @Test
    void whatWasSeenWhileNobodyWroteIsKnown() {
        put("a", new WriteResult.Done(5));
        put("b", UNKNOWN);
        keyModel.settle(state("b", 6));
        assertThat(violation("b", 6)).isEmpty();
        assertThat(violation("a", 5)).isPresent();
    }

    @Test
    void aSnapshotHasWhatWasWrittenBeforeIt() {
        put("a", new WriteResult.Done(5));
        put("b", new WriteResult.Done(6));
        put("c", new WriteResult.Done(8));
        keyModel.rewind(7);
        assertThat(violation("a", 5)).isPresent();
        assertThat(violation("b", 6)).isEmpty();
        assertThat(violation("c", 8)).as("it may be newer than it says").isEmpty();
    }

    private void put(String value, WriteResult result) {
        keyModel.addWrite(Optional.of(value), result);
    }

    private Optional<String> violation(String value, long revision) {
        return keyModel.violation(state(value, revision));
    }

    private static Optional<SoakKeyState> state(String value, long revision) {
        return Optional.of(new SoakKeyState(value, revision, revision, 1, 0));
    }
}

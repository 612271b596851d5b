package turtlelab.labctl.fault.outage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.fault.traffic.ClientState;
import turtlelab.labctl.fault.traffic.KeyRange;
import turtlelab.labctl.fault.traffic.TrafficEvent;

class OutageRequirementsTest {

    private static ClientState client(String has) {
        var watches = has.contains("watch")
                ? List.of(new ClientState.Watch("turtle2", new KeyRange("k", ""), has.contains("v2")))
                : List.<ClientState.Watch>of();
        return new ClientState(
                has.contains("connection") ? 1 : 0,
                0,
                watches,
                has.contains("lease") ? List.of(new TrafficEvent.Lease(1, 5)) : List.of(),
                has.contains("request") ? "turtle1" : "",
                has.contains("login") ? "ada" : "",
                Map.of(TrafficEvent.Kind.CONNECTION, 1L, TrafficEvent.Kind.WRITE, 1L));
    }

    @ParameterizedTest
    @CsvSource({
        "EXPIRE_LEASES, lease, watch, no lease",
        "BREAK_WATCHES, v2 watch, connection, no watch",
        "COMPACT_WATCHES, watch, v2 watch, no v3 watch",
        "ISOLATE_MEMBER, request, connection, no member has answered",
        "SILENCE, connection, request, no open connection",
        "INVALIDATE_TOKEN, login, request, not logged in"
    })
    void anOutageNamesWhatItsClientLacks(FaultKind outage, String enough, String tooLittle, String reason) {
        assertThat(OutageRequirements.findLack(outage, client(enough), false)).isEmpty();
        assertThat(OutageRequirements.findLack(outage, client(tooLittle), false).orElseThrow())
                .contains(reason);
    }

    @Test
    void theMemberOfAWatchComesBeforeThatOfTheLatestRequest() throws Exception {
        assertThat(OutageRequirements.memberOf(client("request watch"))).isEqualTo("turtle2");
        assertThat(OutageRequirements.memberOf(client("request"))).isEqualTo("turtle1");
    }

    @Test
    void aSearchTakesTheOutagesOfWhatTheClientUsesAndTlsDoesNotHide() throws Exception {
        var outages =
                Stream.of(FaultKind.values()).filter(FaultKind::isClientOutage).toList();

        assertThat(outages)
                .filteredOn(it -> OutageRequirements.concerns(it, client(""), false))
                .containsExactly(FaultKind.ISOLATE_MEMBER, FaultKind.SILENCE, FaultKind.LOSE_RESPONSE);
        assertThat(outages)
                .filteredOn(it -> OutageRequirements.concerns(it, client(""), true))
                .containsExactly(FaultKind.BREAK_WATCHES, FaultKind.COMPACT_WATCHES, FaultKind.SILENCE);
    }
}

package turtlelab.labctl.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.RecordingClock;
import turtlelab.common.client.AllKeysWatch;
import turtlelab.labctl.fault.traffic.KeyRange;
import turtlelab.labctl.fault.traffic.TrafficEvent;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

class FailureExcerptTest {

    private static final KeyRange CONFIG = new KeyRange("config/", "config0");
    private static final Duration END = Duration.ofSeconds(100);

    private final Timeline timeline = new Timeline(new RecordingClock());
    private final ClientHistory history = timeline.clients();

    @BeforeEach
    void isolateTheProcessAndLaterWipeANode() {
        timeline.addOfProcess("api", TimelineEvent.Kind.STARTED, Duration.ZERO, "started");
        timeline.addOfProcess("other", TimelineEvent.Kind.STARTED, Duration.ZERO, "started");
        call(1, event(Kind.CONNECTION));
        addFault("isolate", "api", 10);
        addFault("wipe", "turtle2", 80);
    }

    private void addFault(String verb, String lane, int from) {
        timeline.addFault(new FaultSpan(
                FaultSpan.Effect.OTHER,
                verb + " " + lane,
                "",
                List.of(lane),
                Duration.ofSeconds(from),
                Optional.of(Duration.ofSeconds(from + 10))));
    }

    private static TrafficEvent event(Kind kind) {
        return TrafficEvent.of(kind, kind.name(), CONFIG);
    }

    private void call(int second, TrafficEvent event) {
        history.add(new ClientCall(Duration.ofSeconds(second), "api", "turtle1", event));
    }

    private void change(int second, long revision) {
        history.add(Duration.ofSeconds(second), new AllKeysWatch.Change(revision, "config/a", Optional.of("v"), 0));
    }

    private String excerptOfKey(String key) {
        return new FailureExcerpt(timeline, new FailureExcerpt.Subject(List.of(), List.of(key)), END).text();
    }

    private String excerptOf(String process) {
        return new FailureExcerpt(timeline, new FailureExcerpt.Subject(List.of(process), List.of()), END).text();
    }

    private void loseLeaseAt(int second) {
        call(9, event(Kind.LEASE_GRANTED).withLease(255, 6));
        history.add(Duration.ofSeconds(9), new AllKeysWatch.Change(2, "services/api", Optional.of("v"), 255));
        history.add(Duration.ofSeconds(second), new AllKeysWatch.Change(3, "services/api", Optional.empty(), 0));
        history.markGone(255, Duration.ofSeconds(16));
    }

    private void missChanges() {
        call(2, event(Kind.WATCH_CREATED).withRevisions(2, Long.MAX_VALUE));
        change(11, 5);
        change(12, 6);
    }

    @Test
    void aMissingKeyLeadsToItsLeaseAndNotToALaterFault() throws Exception {
        loseLeaseAt(15);
        change(30, 4);

        assertThat(excerptOfKey("services/api"))
                .contains("lease 00000000000000ff of api expired during `isolate api`, and deleted services/api")
                .doesNotContain("wipe");
        assertThat(excerptOfKey("config/")).doesNotContain("expired");
        assertThat(excerptOf("other")).doesNotContain("expired");
        assertThat(OutageTally.describe(timeline, "api", List.of())).isEqualTo("api met 1 expired lease");
    }

    @Test
    void aLeaseThatLostItsKeyEarlyIsNotCalledExpired() throws Exception {
        loseLeaseAt(11);

        assertThat(excerptOf("api")).contains("before the end of its TTL").doesNotContain("expired");
        assertThat(OutageTally.describe(timeline, "api", List.of())).isEqualTo("api met no outage");
    }

    @Test
    void aChangeIsMissedUntilAnEventOrAReadHasIt() throws Exception {
        missChanges();
        assertThat(excerptOf("api")).contains("never received or read 2 changes of config/* (revisions 5 to 6)");

        call(21, event(Kind.WATCH_EVENTS).withRevisions(6, 6));
        assertThat(excerptOf("api")).contains("1 change of config/* (revision 5)");

        call(22, event(Kind.READ).withRevisions(0, 6));
        assertThat(excerptOf("api")).doesNotContain("never");
    }

    @Test
    void nothingIsCalledMissedIfTrafficWasNotDecoded() throws Exception {
        missChanges();
        call(21, event(Kind.UNDECODED));

        assertThat(excerptOf("api")).doesNotContain("never");
        assertThat(OutageTally.describe(timeline, "api", List.of())).contains("as far as");
    }

    @Test
    void routineCallsDisplaceNoFailureButEndTheClaimsOfAbsence() throws Exception {
        missChanges();
        call(13, event(Kind.RESPONSE_LOST));
        for (int i = 0; i < 20_000; i++) {
            call(30, event(Kind.WRITE));
        }

        assertThat(excerptOf("api")).contains("its response was lost").doesNotContain("never");
    }

    @Test
    void aReadIsStaleOnlyWellAfterTheChange() throws Exception {
        change(11, 5);
        call(11, event(Kind.SERIALIZABLE_READ).withRevisions(0, 4));
        assertThat(excerptOf("api")).doesNotContain("stale");

        call(14, event(Kind.SERIALIZABLE_READ).withRevisions(0, 5));
        assertThat(excerptOf("api")).doesNotContain("stale");

        call(15, event(Kind.SERIALIZABLE_READ).withRevisions(0, 4));
        assertThat(excerptOf("api")).contains("stale serializable read from turtle1");
    }

    @Test
    void aRefusedTokenCountsUntilTheNextLogin() throws Exception {
        call(30, event(Kind.TOKEN_REFUSED));
        assertThat(excerptOf("api")).contains("was refused, and it has not logged in since");

        call(31, event(Kind.LOGIN));
        assertThat(excerptOf("api")).doesNotContain("was refused");
    }

    private static FailureExcerpt excerptOfClient(String script) {
        var played = new TimelineScript(script).timeline;
        played.addProcess("client");
        return new FailureExcerpt(played, new FailureExcerpt.Subject(List.of("client"), List.of()), END);
    }

    @Test
    void theProcessWithTheOutageIsShownAlthoughTheStepNamesAnother() throws Exception {
        var excerpt = excerptOfClient("1 watch c/; 10 outage SILENCE; 11 put c/a");

        assertThat(excerpt.text())
                .contains("app never received", "stayed on its connection to turtle1. TCP keepalives");
        assertThat(excerpt.textSince(Duration.ofSeconds(12))).doesNotContain("never received");
    }

    @Test
    void requestsThatKeepFailingAtAnIsolatedMemberAreAFinding() throws Exception {
        var script = "9 failed k; 10 outage ISOLATE_MEMBER; 11 failed k; 12 failed k @turtle2";

        assertThat(excerptOfClient(script).text()).doesNotContain("isolated member");
        assertThat(excerptOfClient(script + "; 13 failed k; 14 heal; 15 failed k")
                        .text())
                .contains("2 requests of app failed at the isolated member turtle1");
    }

    @Test
    void aStepWithAProcessAndAPrefixLeavesOutOtherKeys() throws Exception {
        missChanges();
        loseLeaseAt(15);
        var subject = new FailureExcerpt.Subject(List.of("api"), List.of("config/"));

        assertThat(new FailureExcerpt(timeline, subject, END).text())
                .contains("never received")
                .doesNotContain("expired");
    }
}

package turtlelab.labctl.fault.outage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fault.model.OutageKind;
import turtlelab.labctl.fault.traffic.ClientState;
import turtlelab.labctl.fault.traffic.KeyRange;
import turtlelab.labctl.fault.traffic.TrafficEvent;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/** The course of each outage on a fake cluster. A client has 30 seconds for what an outage needs. */
class OutageInjectorTest {
    private static final String CHANGES =
            "put c/outage-1, put c/outage-2, put c/outage-3, put c/outage-1, put c/outage-3";

    private final FakeOutageTarget lab = new FakeOutageTarget();
    private final List<String> rewritten = new ArrayList<>();
    private final List<String> announced = new ArrayList<>();
    private final List<Consumer<String>> commands = new ArrayList<>();

    private Fault inject(String spec) throws InterruptedException {
        var options = new OutageOptions(List.of(), rewritten, announced::add, commands, Duration.ofSeconds(30));
        return OutageInjector.inject(new OutageContext(lab, lab, FaultSpec.parse(spec), options));
    }

    private String acts() {
        return String.join(", ", lab.acts).replace(" --change-keys c/", "").replace(CHANGES, "CHANGES");
    }

    private void assertNotMet(String spec, String... passages) {
        assertThatThrownBy(() -> inject(spec))
                .isInstanceOf(OutageNotMetException.class)
                .hasMessageContainingAll(passages);
        assertThat(lab.acts.stream().filter(it -> it.startsWith("add ")))
                .hasSize(Collections.frequency(lab.acts, "heal"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        break-watches   | add break-watches app, delete c/outage-0, CHANGES, applied, heal
        compact-watches | add compact-watches app, delete c/outage-0, CHANGES, compact 8, applied, heal
        break-twice     | add break-twice app, delete c/outage-0, CHANGES, applied, reset, heal
        isolate-member  | add isolate-member app (turtle2), delete c/outage-0, CHANGES
        silence         | add silence app, delete c/outage-0, CHANGES
        """)
    void anOutageOfWatchesDeletesAKeyThatTheClientHasSeen(String outage, String course) throws Exception {
        lab.watch("turtle1", "other/", 99);
        lab.schedule.put(5, () -> lab.watch("turtle2", "c/", 0));
        lab.schedule.put(7, () -> lab.count(Kind.WATCH_CREATED));

        inject(outage + " app --change-keys c/");

        assertThat(acts()).isEqualTo("put c/outage-0, " + course);
        assertThat(lab.seconds()).isEqualTo(outage.equals("break-twice") ? 8 : 5);
        assertThat(announced).containsAll(lab.keys.keySet()).contains("c/outage-0");
    }

    @Test
    void theKeysGoOnWithNewValuesInASecondOutage() throws Exception {
        lab.watch("turtle1", "c/", 0);
        inject("break-watches app --change-keys c/");
        inject("break-watches app --change-keys c/");

        assertThat(String.join(" ", lab.keys.values()).replace("outage-", ""))
                .isEqualTo("1-updated 2-updated 3-updated 4-created 5-created 6-updated");
    }

    @Test
    void theKeyToDeleteDoesNotOutliveAnOutageThatFails() {
        lab.watch("turtle1", "c/", 0);
        lab.keepsLeader = true;

        assertNotMet("isolate-member app --change-keys c/", "turtle1 does not report the loss of its leader");
        assertThat(lab.keys).isEmpty();
    }

    @Test
    void aClientThatDoesNotWatchTheKeysIsShownNoneToDelete() throws Exception {
        inject("silence app --change-keys c/");

        assertThat(acts()).isEqualTo("add silence app, CHANGES");
        assertThat(lab.seconds()).isEqualTo(10);
    }

    @Test
    void aSilenceCountsAlthoughTheClientClosesTheConnectionAtOnce() throws Exception {
        lab.silentConnections = 0;
        lab.count(Kind.CONNECTION_SILENCED); // by an earlier outage
        assertNotMet("silence app", "closed its connections");

        lab.afterFault = () -> lab.count(Kind.CONNECTION_SILENCED);
        inject("silence app --change-keys c/");
        assertThat(acts()).endsWith("add silence app, CHANGES");
    }

    @Test
    void underTlsAChangeOfAnyKeyCounts() throws Exception {
        lab.isTls = true;
        inject("break-watches app --change-keys c/");

        assertThat(acts())
                .isEqualTo("put c/outage-0, add break-watches app, delete c/outage-0, CHANGES, applied, heal");
        assertThat(lab.seconds()).isEqualTo(1);
    }

    @Test
    void aCompactionWaitsForARevisionAfterTheMissedOne() throws Exception {
        lab.watch("turtle1", "c/", 0);
        commands.add(_ -> lab.put("c/a", "v"));
        assertNotMet("compact-watches app", "only the latest revision");

        lab.schedule.put(35, () -> lab.put("other", "v"));
        inject("compact-watches app");
        assertThat(acts()).endsWith("put c/a, put other, compact 4, applied, heal");
    }

    @Test
    void aWatchOutageFailsUnlessAWatchedKeyChanges() {
        lab.watch("turtle1", "/c/", 0);
        lab.put("/c/earlier", "v");

        assertNotMet("break-watches app", "no key that it watches (/c/*) has changed", "--change-keys PREFIX");
        assertNotMet("break-watches app --change-keys c/", "in place of c/");
    }

    @Test
    void aV2WatchNeedsAChangeOfItsTree() throws Exception {
        lab.watches.add(new ClientState.Watch("turtle1", new KeyRange("/c", ""), true, 0));
        assertNotMet("break-watches app", "such v2 keys");
        assertNotMet("compact-watches app", "no v3 watch");

        commands.add(_ -> lab.v2Tree = "2");
        inject("break-watches app");
        assertThat(acts()).endsWith("applied, heal");
    }

    @Test
    void theSecondBreakWaitsForANewWatchOnTheChangedKeys() {
        lab.watch("turtle1", "c/", 0);
        assertNotMet("break-twice app --change-keys c/", "not opened its watch again");

        lab.schedule.put(31, () -> {
            lab.watches.clear();
            lab.watch("turtle1", "other/", 0);
            lab.count(Kind.WATCH_CREATED);
        });
        assertNotMet("break-twice app --change-keys c/", "not opened its watch again");
    }

    @Test
    void aCommandGetsTheEndpointsOfTheOtherMembers() throws Exception {
        commands.add(lab.acts::add);

        var fault = inject("isolate-member app");

        assertThat(acts()).isEqualTo("add isolate-member app (turtle3), turtle1,turtle2");
        assertThat(fault.targets("turtle3")).isTrue();
    }

    @Test
    void theIsolatedMemberIsTheOneThatServesTheChangingKeys() {
        var aim = new OutageAim(List.of("c/"));
        lab.watch("quiet", "a/", 0);
        lab.watch("busy", "b/", 7);
        lab.polls.add(new ClientState.Poll("other", FakeOutageTarget.rangeOf("d/"), false));
        assertThat(aim.pickMember(lab.readClient())).isEqualTo("busy");
        assertThat(aim.isUsedBy(lab.readClient())).isFalse();

        lab.polls.add(new ClientState.Poll("polled", FakeOutageTarget.rangeOf("c/"), false));
        assertThat(aim.pickMember(lab.readClient())).isEqualTo("polled");
        assertThat(aim.isUsedBy(lab.readClient())).isTrue();

        lab.watch("watched", "c/", 0);
        assertThat(aim.pickMember(lab.readClient())).isEqualTo("watched");
    }

    @Test
    void aDurationCountsFromTheEndOfTheInjection() throws Exception {
        assertThat(inject("silence app --for 5s").until()).isEqualTo(5000);
        assertThat(inject("silence app").until()).isEqualTo(Fault.FOREVER);
    }

    @Test
    void aLongLeaseIsNamedAndDoesNotHoldUpTheOthers() throws Exception {
        lab.leases.add(new TrafficEvent.Lease(1, 601));
        assertNotMet("expire-leases app", "has a TTL of 601 s", "at most 600 s");

        lab.leases.addAll(List.of(new TrafficEvent.Lease(2, 600), new TrafficEvent.Lease(3, 5)));
        inject("expire-leases app --change-keys c/");
        assertThat(acts()).endsWith("01 has a TTL of 601 s, so the outage does not wait for its expiry, CHANGES, heal");
        assertThat(lab.seconds()).isEqualTo(602);
    }

    @Test
    void leasesThatHaveEndedOrNeverExpireAreReported() {
        lab.leases.add(new TrafficEvent.Lease(1, 5));
        lab.endedLeases.add(1L);
        assertNotMet("expire-leases app", "have ended already");

        lab.renewedLeases.add(1L);
        assertNotMet("expire-leases app", "still alive after 40 s");
    }

    @Test
    void aLostResponseWaitsForAWriteToItsKeys() throws Exception {
        lab.count(Kind.RESPONSE_LOST);
        assertNotMet("lose-response app --write-to orders/", "not written a key under orders/ (waited 30 s)");

        lab.schedule.put(33, () -> lab.count(Kind.RESPONSE_LOST));
        assertThat(inject("lose-response app --change-keys c/ --write-to Orders/")
                        .writtenPrefix())
                .isEqualTo("Orders/");
        assertThat(acts()).endsWith("CHANGES, heal");
    }

    @ParameterizedTest
    @CsvSource({"root, password of root", "ada, 'authentication false, authentication true'"})
    void aTokenIsDroppedWhileItsClientIsCutOff(String user, String act) throws Exception {
        lab.user = user;
        lab.schedule.put(3, () -> lab.count(Kind.TOKEN_REFUSED));

        inject("invalidate-token app --change-keys c/");

        assertThat(acts()).isEqualTo("add invalidate-token app, " + act + ", CHANGES, applied, heal");
        assertThat(lab.seconds()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({
        "expire-leases, it has no lease",
        "break-watches, it has no watch",
        "break-twice, it has no v3 watch",
        "isolate-member, no member has answered",
        "silence, it has no open connection",
        "invalidate-token, it has not logged in"
    })
    void anOutageNamesWhatItsClientLacks(String outage, String reason) {
        lab.connections = 0;
        lab.lastNode = "";

        assertNotMet(outage + " app", reason);
        assertThat(lab.acts).isEmpty();
    }

    @Test
    void anOutageNamesWhatItsLabLacks() {
        lab.size = 2;
        assertNotMet("isolate-member app", "at least 3 nodes");
        lab.silentConnections = 0;
        assertNotMet("silence app", "closed its connections");
        lab.user = "ada";
        lab.login = Optional.empty();
        assertNotMet("invalidate-token app", "ETCDCTL_USER");
        lab.count(Kind.UNDECODED);
        assertNotMet("expire-leases app", "as far as its traffic could be decoded");
        lab.isTls = true;
        assertNotMet("expire-leases app", "TLS hides");
        lab.connections = 0;
        lab.counts.clear();
        assertNotMet("break-watches app", "never used its endpoints");
    }

    @ParameterizedTest
    @CsvSource({
        "CONNECTION, false, ISOLATE_MEMBER SILENCE",
        "CONNECTION, true, BREAK_WATCHES COMPACT_WATCHES SILENCE",
        "WATCH_CREATED, false, BREAK_WATCHES BREAK_WATCHES_TWICE COMPACT_WATCHES",
        "WATCH_CREATED, true, ''",
        "LEASE_RENEWED, false, EXPIRE_LEASES",
        "WRITE, false, LOSE_RESPONSE",
        "LOGIN, false, INVALIDATE_TOKEN"
    })
    void aSearchTakesTheOutagesOfWhatTheClientUsesAndTlsDoesNotHide(Kind sign, boolean isTls, String outages) {
        lab.counts.clear();
        lab.count(sign);

        var taken = Stream.of(OutageKind.values()).filter(it -> OutageInjector.concerns(it, lab.readClient(), isTls));

        assertThat(taken.map(OutageKind::name).collect(Collectors.joining(" "))).isEqualTo(outages);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        break-watches   | c/a/1 c/a/2 c/a/3 c/b/1 c/x | rewrite c/a/1, rewrite c/a/2, rewrite c/b/1
        break-watches   | c/b/1                       | rewrite c/b/1
        break-watches   | c/x d/a                     | put c/a/labctl
        compact-watches | c/a/1                       | rewrite c/a/1
        """)
    void keysAreWrittenAgainAndInventedOnlyIfThereAreNone(String outage, String keys, String course) throws Exception {
        List.of("c/a/", "c/b/", "d/").forEach(it -> lab.watch("turtle1", it, 0));
        List.of(keys.split(" ", -1)).forEach(it -> lab.keys.put(it, "mine"));
        rewritten.add("c/");

        inject(outage + " app");

        assertThat(acts())
                .startsWith("add " + outage + " app, " + course + ", put labctl-unwatched, delete labctl-unwatched, ");
        assertThat(List.of(keys.split(" ", -1))).allMatch(it -> lab.keys.get(it).equals("mine"));
    }

    @ParameterizedTest
    @CsvSource({"true, 'add isolate-member app (turtle2), put c/labctl'", "false, add isolate-member app (turtle2)"})
    void onlyASerializablePollNeedsAnInventedKey(boolean isSerializable, String course) throws Exception {
        lab.polls.add(new ClientState.Poll("turtle2", FakeOutageTarget.rangeOf("c/"), isSerializable));
        rewritten.add("c/");

        inject("isolate-member app");

        assertThat(acts()).isEqualTo(course);
    }
}

package turtlelab.node.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.ClusterId;
import turtlelab.node.base.HttpUrl;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.UrlSet;
import turtlelab.node.consensus.Peer;
import turtlelab.node.discovery.BootstrapDecision.Join;
import turtlelab.node.discovery.BootstrapDecision.NewCluster;
import turtlelab.node.discovery.BootstrapDecision.Refused;
import turtlelab.node.discovery.BootstrapDecision.Restart;
import turtlelab.node.discovery.BootstrapFlags.InitialList;
import turtlelab.node.state.MemberTable.MemberInfo;

final class BootstrapTest {
    private static final String THREE =
            "turtle1=http://10.0.0.2:2380,turtle2=http://10.0.0.3:2380,turtle3=http://10.0.0.4:2380";
    private static final MemberId TURTLE1 = MemberId.ofHex("ee274cacce804b21");

    private RemoteCluster.@Nullable ClusterInfo running;
    private final List<RemoteCluster.ClusterInfo> slower = new ArrayList<>();
    private final List<String> asked = new ArrayList<>();

    @Test
    void aRestartedNodeKeepsItsIdentity() {
        var identity = new NodeIdentity(new ClusterId(1), new MemberId(2), "x", List.of());
        assertThat(bootstrap().decide(flags("other", "junk", false), Optional.of(identity)))
                .isEqualTo(new Restart(identity));
    }

    @Test
    void aNewClusterHasTheIdentitiesOfTheFirstSeed() {
        var identity = ((NewCluster) decide(flags("turtle1", THREE, false))).identity();
        assertThat(identity.member()).isEqualTo(TURTLE1);
        assertThat(identity.initialMembers())
                .extracting(peer -> peer.id().hex())
                .containsExactly("aeb6950c050a83f3", "ee274cacce804b21", "fe9c64eaf3991d47");
        assertThat(identity.initialMembers()).allMatch(Peer::voter);
        assertThat(asked).containsExactly("http://10.0.0.3:2380", "http://10.0.0.4:2380");
    }

    @Test
    void aWipedMemberIsRefusedAndToldWhatToDo() {
        running = clusterInfo(member(TURTLE1, "turtle1", "http://10.0.0.2:2380", "http://c:1"));
        assertThat(refusal(flags("turtle1", THREE, false)))
                .startsWith("member ee274cacce804b21 has already been bootstrapped\n")
                .contains("etcdctl member remove ee274cacce804b21")
                .contains("etcdctl member add turtle1 --peer-urls=http://10.0.0.2:2380");
    }

    @Test
    void anInitialMemberThatNeverStartedMayStartLate() {
        running = clusterInfo(member(TURTLE1, "", "http://10.0.0.2:2380", ""));
        assertThat(decide(flags("turtle1", THREE, false))).isInstanceOf(NewCluster.class);
    }

    @Test
    void aNameThatIsNotInTheListIsRefused() {
        assertThat(refusal(flags("x1", THREE, false)))
                .isEqualTo("couldn't find local name \"x1\" in the initial cluster configuration");
    }

    @Test
    void anAdvertisedUrlThatIsNotInTheListIsRefused() {
        assertThat(refusal(flags("turtle1", "turtle1=http://10.9.9.9:2380", false)))
                .isEqualTo("--initial-cluster has turtle1=http://10.9.9.9:2380 but missing from"
                        + " --initial-advertise-peer-urls=http://10.0.0.2:2380 (resolved urls:"
                        + " \"http://10.0.0.2:2380\" != \"http://10.9.9.9:2380\")");
    }

    @Test
    void anotherNumberOfAdvertisedUrlsIsRefused() {
        var list = "turtle1=http://10.0.0.2:2380,turtle1=http://10.0.0.1:2380";
        assertThat(refusal(flags("turtle1", list, false)))
                .isEqualTo("--initial-cluster has turtle1=http://10.0.0.1:2380 but missing from"
                        + " --initial-advertise-peer-urls=http://10.0.0.2:2380 (len([\"http://10.0.0.2:2380\"]) !="
                        + " len([\"http://10.0.0.1:2380\" \"http://10.0.0.2:2380\"]))");
    }

    @Test
    void namesOfTheSameAddressAreTheSameUrl() {
        var list = "turtle1=http://turtle1:2380";
        assertThat(decide(flags("turtle1", list, false))).isInstanceOf(NewCluster.class);
    }

    @Test
    void aUrlThatTwoMembersClaimIsRefused() {
        var list = "turtle1=http://10.0.0.2:2380,b=http://10.0.0.2:2380";
        assertThat(refusal(flags("turtle1", list, false)))
                .isEqualTo("initial cluster b=http://10.0.0.2:2380,turtle1=http://10.0.0.2:2380 has duplicate url");
    }

    @Test
    void aBadUrlInTheListIsRefused() {
        assertThat(refusal(flags("turtle1", "foo", false)))
                .isEqualTo("error setting up initial cluster: URL scheme must be http, https, unix, or unixs: ");
    }

    /** A container's env file keeps quotes that a shell would strip. */
    @Test
    void quotationMarksInTheListAreNamedAsTheCause() {
        assertThat(refusal(flags("turtle1", "turtle1=\"http://10.0.0.2:2380\"", false)))
                .isEqualTo("error setting up initial cluster:"
                        + " leave out the quotation marks, they count as part of the value"
                        + " (parse \"\\\"http://10.0.0.2:2380\\\"\": first path segment in URL cannot contain colon)");
        assertThat(refusal(flags("\"turtle1\"", THREE, false)))
                .startsWith("leave out the quotation marks")
                .contains("couldn't find local name \"\"turtle1\"\"");
    }

    @Test
    void anAddedMemberJoinsWithTheIdThatTheClusterAssigned() {
        running = clusterInfo(
                member(new MemberId(7), "a", "http://10.0.0.3:2380", "http://c:1"),
                member(new MemberId(8), "", "http://10.0.0.2:2380", ""));
        var list = "a=http://10.0.0.3:2380,turtle1=http://10.0.0.2:2380";
        assertThat(decide(flags("turtle1", list, true)))
                .isEqualTo(new Join(new NodeIdentity(new ClusterId(0xc1), new MemberId(8), "turtle1", List.of())));
    }

    @Test
    void joiningWithAnotherMembersNameIsRejected() {
        running = clusterInfo(
                member(new MemberId(7), "turtle1", "http://10.0.0.3:2380", "http://c:1"),
                member(new MemberId(8), "", "http://10.0.0.2:2380", ""));
        var list = "other=http://10.0.0.3:2380,turtle1=http://10.0.0.2:2380";
        assertThat(refusal(flags("turtle1", list, true)))
                .startsWith("the name turtle1 belongs to member 7: start with another --name");
    }

    @Test
    void joiningFailsWhenNoMemberResponds() {
        assertThat(refusal(flags("turtle1", THREE, true)))
                .isEqualTo("no response from http://10.0.0.3:2380, http://10.0.0.4:2380 (cannot fetch cluster info"
                        + " from peer urls: could not retrieve cluster information from the given URLs)");
    }

    @Test
    void joiningWithoutMemberAddSuggestsIt() {
        running = clusterInfo(member(new MemberId(7), "a", "http://10.0.0.3:2380", "http://c:1"));
        var list = "a=http://10.0.0.3:2380,turtle1=http://10.0.0.2:2380";
        assertThat(refusal(flags("turtle1", list, true)))
                .isEqualTo("--initial-cluster has turtle1=http://10.0.0.2:2380, which is not a member:"
                        + " run `etcdctl member add turtle1 --peer-urls=http://10.0.0.2:2380` first"
                        + " (error validating peerURLs: member count is unequal)");
    }

    @Test
    void missingMembersAreReportedInOneLine() {
        running = clusterInfo(
                member(new MemberId(7), "a", "http://10.0.0.3:2380", "http://c:1"),
                member(new MemberId(8), "", "http://10.0.0.2:2380", ""),
                member(new MemberId(9), "b", "http://10.0.0.9:2380", "http://c:2"));
        var list = "a=http://10.0.0.3:2380,turtle1=http://10.0.0.2:2380";
        assertThat(refusal(flags("turtle1", list, true)))
                .isEqualTo("--initial-cluster lacks the member b=http://10.0.0.9:2380 (error validating peerURLs:"
                        + " member count is unequal)");
    }

    @Test
    void aPeerUrlMismatchReportsBothUrls() {
        running = clusterInfo(
                member(new MemberId(7), "a", "http://10.0.0.3:2380", "http://c:1"),
                member(new MemberId(8), "", "http://10.0.0.9:2380", ""));
        var list = "a=http://10.0.0.3:2380,turtle1=http://10.0.0.2:2380";
        assertThat(refusal(flags("turtle1", list, true)))
                .isEqualTo("--initial-cluster lacks the member at http://10.0.0.9:2380,"
                        + " which was added and never started, and has turtle1=http://10.0.0.2:2380,"
                        + " which is not a member (error validating peerURLs: no match found for existing member)");
    }

    @Test
    void namesOfTheSameAddressAreTheSameMember() {
        running = clusterInfo(member(new MemberId(8), "", "http://10.0.0.2:2380", ""));
        assertThat(decide(flags("turtle1", "turtle1=http://turtle1:2380", true)))
                .isInstanceOf(Join.class);
    }

    @Test
    void aWipedMemberMayNotJoinUnderItsOldIdentity() {
        running = clusterInfo(
                member(new MemberId(7), "a", "http://10.0.0.3:2380", "http://c:1"),
                member(new MemberId(8), "turtle1", "http://10.0.0.2:2380", "http://c:2"));
        var list = "a=http://10.0.0.3:2380,turtle1=http://10.0.0.2:2380";
        assertThat(refusal(flags("turtle1", list, true))).startsWith("member 8 has already been bootstrapped");
    }

    @Test
    void anAddedMemberJoinsEvenIfTheFirstResponseIsStale() {
        var old = member(new MemberId(7), "a", "http://10.0.0.3:2380", "http://c:1");
        running = clusterInfo(old);
        slower.add(clusterInfo(old, member(new MemberId(8), "", "http://10.0.0.2:2380", "")));
        var list = "a=http://10.0.0.3:2380,turtle1=http://10.0.0.2:2380";
        assertThat(decide(flags("turtle1", list, true)))
                .isInstanceOfSatisfying(
                        Join.class, it -> assertThat(it.identity().member()).isEqualTo(new MemberId(8)));
    }

    @Test
    void aWipedMemberIsNotLetInByOneThatMissedItsStart() {
        var old = member(new MemberId(7), "a", "http://10.0.0.3:2380", "http://c:1");
        running = clusterInfo(
                old,
                member(new MemberId(8), "turtle1", "http://10.0.0.2:2380", "http://c:2"),
                member(new MemberId(9), "b", "http://10.0.0.9:2380", "http://c:3"));
        slower.add(clusterInfo(old, member(new MemberId(8), "", "http://10.0.0.2:2380", "")));
        var list = "a=http://10.0.0.3:2380,turtle1=http://10.0.0.2:2380";
        assertThat(refusal(flags("turtle1", list, true))).startsWith("member 8 has already been bootstrapped");
    }

    private BootstrapDecision decide(BootstrapFlags flags) {
        return bootstrap().decide(flags, Optional.empty());
    }

    private String refusal(BootstrapFlags flags) {
        return ((Refused) decide(flags)).reason();
    }

    private Bootstrap bootstrap() {
        UrlComparison.Resolver hosts = host -> host.equals("turtle1") ? Optional.of("10.0.0.2") : Optional.empty();
        return new Bootstrap(new FakeRemoteCluster(), new UrlComparison(hosts));
    }

    private final class FakeRemoteCluster implements RemoteCluster {
        @Override
        public Optional<ClusterInfo> fetchFirst(List<HttpUrl> peers) {
            peers.forEach(peer -> asked.add(peer.toString()));
            return Optional.ofNullable(running);
        }

        @Override
        public List<ClusterInfo> fetchAll(List<HttpUrl> peers) {
            return Stream.concat(fetchFirst(peers).stream(), slower.stream()).toList();
        }
    }

    private static BootstrapFlags flags(String name, String list, boolean existing) {
        return new BootstrapFlags(
                name, UrlSet.parse("http://10.0.0.2:2380"), new InitialList(list, "etcd-cluster"), existing);
    }

    private static RemoteCluster.ClusterInfo clusterInfo(MemberInfo... members) {
        return new RemoteCluster.ClusterInfo(new ClusterId(0xc1), List.of(members));
    }

    private static MemberInfo member(MemberId id, String name, String peerUrl, String clientUrl) {
        var clientUrls = clientUrl.isEmpty() ? List.<String>of() : List.of(clientUrl);
        return new MemberInfo(id, name, List.of(peerUrl), clientUrls, false);
    }
}

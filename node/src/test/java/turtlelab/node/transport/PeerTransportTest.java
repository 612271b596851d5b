package turtlelab.node.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.TestTimeouts;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.Peer;

final class PeerTransportTest {
    @Test
    void messagesTravelBothWays() throws Exception {
        try (var a = TestPeer.open(1, 1);
                var b = TestPeer.open(1, 2)) {
            setPeers(a, a.asPeer(), b.asPeer());
            setPeers(b, a.asPeer(), b.asPeer());
            a.send(b.id(), 7);
            b.send(a.id(), 8);
            assertThat(b.nextTerm()).isEqualTo(7);
            assertThat(a.nextTerm()).isEqualTo(8);
            eventually("the link is active", () -> a.transport().activeFor(b.id()), Optional::isPresent);
            assertThat(a.roundTrips.poll(TestTimeouts.seconds(20), TimeUnit.SECONDS))
                    .isPositive();
        }
    }

    @Test
    void manyMessagesArriveInOrder() throws Exception {
        try (var a = TestPeer.open(1, 1);
                var b = TestPeer.open(1, 2)) {
            setPeers(a, b.asPeer());
            eventually("the link is active", () -> a.transport().activeFor(b.id()), Optional::isPresent);
            for (int term = 0; term < 5000; term++) {
                a.send(b.id(), term);
            }
            for (int term = 0; term < 5000; term++) {
                assertThat(b.nextTerm()).isEqualTo(term);
            }
        }
    }

    @Test
    void anUnknownMemberGetsAnOutgoingLink() throws Exception {
        try (var leader = TestPeer.open(1, 1);
                var joiner = TestPeer.open(1, 2)) {
            setPeers(leader, leader.asPeer(), joiner.asPeer());
            leader.send(joiner.id(), 7);
            assertThat(joiner.nextTerm()).isEqualTo(7);
            eventually("the link is active", () -> joiner.transport().activeFor(leader.id()), Optional::isPresent);
            joiner.send(leader.id(), 8);
            assertThat(leader.nextTerm()).isEqualTo(8);
        }
    }

    @Test
    void aMemberOfAnotherClusterIsRefusedAndHarmsNobody() throws Exception {
        try (var a = TestPeer.open(1, 1);
                var b = TestPeer.open(1, 2);
                var stranger = TestPeer.open(9, 3)) {
            setPeers(a, b.asPeer());
            setPeers(stranger, b.asPeer());
            stranger.send(b.id(), 6);
            eventually(
                    "the link reports the mismatch", () -> problem(stranger), it -> it.equals("cluster ID mismatch"));
            a.send(b.id(), 7);
            assertThat(b.nextTerm()).isEqualTo(7);
            assertThat(b.heard).isEmpty();
            assertThat(b.transport().activeFor(stranger.id())).isEmpty();
        }
    }

    @Test
    void aHandshakeForAnotherMemberIsRefused() throws Exception {
        try (var a = TestPeer.open(1, 1);
                var b = TestPeer.open(1, 2)) {
            setPeers(a, new Peer(new MemberId(5), b.asPeer().peerUrls(), false));
            eventually(
                    "the link reports the mismatch",
                    () -> problem(a),
                    it -> it.equals("member ID mismatch: found 2 at that URL"));
        }
    }

    @Test
    void aRemovedMemberIsNotified() throws Exception {
        try (var a = TestPeer.open(1, 1);
                var b = TestPeer.open(1, 2)) {
            setPeers(a, a.asPeer(), b.asPeer());
            setPeers(b, a.asPeer(), b.asPeer());
            b.send(a.id(), 1);
            assertThat(a.nextTerm()).isEqualTo(1);
            a.transport().membershipChanged(membership(Set.of(b.id()), a.asPeer()));
            assertThat(b.notices.poll(TestTimeouts.seconds(20), TimeUnit.SECONDS))
                    .isEqualTo("unreachable 1");
            assertThat(b.notices.poll(TestTimeouts.seconds(20), TimeUnit.SECONDS))
                    .isEqualTo("removed");
            assertThat(a.transport().statuses()).isEmpty();
        }
    }

    @Test
    void aLinkComesBackAfterTheOtherSideWasGone() throws Exception {
        try (var a = TestPeer.open(1, 1)) {
            int port;
            try (var b = TestPeer.open(1, 2)) {
                port = b.port();
                setPeers(a, b.asPeer());
                eventually("the link is active", () -> a.transport().activeFor(b.id()), Optional::isPresent);
            }
            eventually("the link is inactive", () -> a.transport().statuses().getFirst(), it -> !it.active());
            assertThat(a.notices.poll(TestTimeouts.seconds(20), TimeUnit.SECONDS))
                    .isEqualTo("unreachable 2");
            try (var b = TestPeer.open(1, 2, port)) {
                eventually("the link is active", () -> a.transport().activeFor(b.id()), Optional::isPresent);
                a.send(b.id(), 9);
                eventually(
                        "the message arrives",
                        () -> b.heard,
                        it -> it.stream().anyMatch(message -> message.term() == 9));
            }
        }
    }

    @Test
    void randomBytesEndTheirOwnConnectionOnly() throws Exception {
        try (var a = TestPeer.open(1, 1);
                var b = TestPeer.open(1, 2);
                var silent = new Socket()) {
            setPeers(a, b.asPeer());
            eventually("the link is active", () -> a.transport().activeFor(b.id()), Optional::isPresent);
            silent.connect(b.address());
            var random = new Random(4711);
            for (int i = 0; i < 50; i++) {
                var bytes = new byte[1 + random.nextInt(5000)];
                random.nextBytes(bytes);
                send(b, i % 2 == 0 ? HandshakeRequest.magic() : new byte[0], bytes);
            }
            a.send(b.id(), 7);
            assertThat(b.nextTerm()).isEqualTo(7);
            assertThat(b.notices).isEmpty();
        }
    }

    private static void send(TestPeer to, byte[] head, byte[] bytes) throws IOException {
        try (var socket = new Socket(to.address().getAddress(), to.port())) {
            OutputStream out = socket.getOutputStream();
            out.write(head);
            out.write(bytes);
        } catch (java.net.SocketException _) {
            // The server closed the connection, as expected.
        }
    }

    private static String problem(TestPeer port) {
        return port.transport().statuses().getFirst().problem();
    }

    private static void setPeers(TestPeer port, Peer... peers) {
        port.transport().membershipChanged(membership(Set.of(), peers));
    }

    private static Membership membership(Set<MemberId> removed, Peer... peers) {
        var members = new TreeMap<MemberId, Peer>();
        for (var peer : peers) {
            members.put(peer.id(), peer);
        }
        return new Membership(members, removed);
    }
}

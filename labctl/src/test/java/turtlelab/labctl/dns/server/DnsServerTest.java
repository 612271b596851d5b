package turtlelab.labctl.dns.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;
import turtlelab.common.base.RecordingClock;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.discovery.dns.DnsJavaResolver;
import turtlelab.common.discovery.dns.DnsLookupException;
import turtlelab.labctl.dns.DnsReadinessCheck;
import turtlelab.labctl.dns.NodeRecords;
import turtlelab.labctl.dns.provider.Rfc2136Provider;
import turtlelab.labctl.fault.model.EffectiveFaults;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fault.model.TargetResolver;
import turtlelab.labctl.lab.Ports;

class DnsServerTest {
    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(30);

    private static final Name ZONE = NodeRecords.name("lab.test");
    private static final InetSocketAddress ADDRESS = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private final RecordingClock time = new RecordingClock();
    private final DnsZone zone = new DnsZone(ZONE, 7, time);
    private final NodeRecords records = new NodeRecords("lab.test", Ports.STANDARD, 5);
    private DnsServer server;

    @BeforeEach
    void open() {
        server = DnsServer.open(ADDRESS, zone, DnsFaults.NONE, time);
    }

    @AfterEach
    void close() {
        server.close();
    }

    private void reopen(DnsFaults faults) {
        server.close();
        server = DnsServer.open(ADDRESS, zone, faults, time);
    }

    private Message query(String name, int type) throws IOException {
        return query(name, type, false);
    }

    private Message query(String name, int type, boolean tcp) throws IOException {
        return query(name, type, tcp, TIMEOUT);
    }

    private Message query(String name, int type, boolean tcp, Duration timeout) throws IOException {
        var resolver = new SimpleResolver(server.address());
        resolver.setTCP(tcp);
        resolver.setIgnoreTruncation(true);
        resolver.setTimeout(timeout);
        var question = Record.newRecord(NodeRecords.name(name), type, DClass.IN);
        return resolver.send(Message.newQuery(question));
    }

    private void assertUnanswered(String name, int type) {
        assertThatThrownBy(() -> query(name, type, false, Duration.ofMillis(500)))
                .isInstanceOf(IOException.class);
    }

    @Test
    void servicesComeWithTheirAddresses() throws IOException {
        zone.add(records.of("n1", "127.0.0.2"));
        zone.add(records.of("n2", "127.0.0.3"));
        var answer = query("_etcd-server._tcp.lab.test", Type.SRV);
        assertThat(answer.getHeader().getFlag(Flags.AA)).isTrue();
        assertThat(answer.getSection(Section.ANSWER).stream().map(Record::rdataToString))
                .containsExactly("0 0 2380 n1.lab.test.", "0 0 2380 n2.lab.test.");
        assertThat(answer.getSection(Section.ADDITIONAL).toString()).contains("127.0.0.3");
    }

    @Test
    void aNegativeResponseCarriesItsCacheTtl() throws IOException {
        zone.add(records.of("n1", "127.0.0.2"));
        var missing = query("n9.lab.test", Type.A);
        assertThat(missing.getRcode()).isEqualTo(Rcode.NXDOMAIN);
        assertThat(missing.getSection(Section.AUTHORITY).toString()).contains("SOA", " 7]");
        var otherType = query("n1.lab.test", Type.AAAA);
        assertThat(otherType.getRcode()).isEqualTo(Rcode.NOERROR);
        assertThat(otherType.getSection(Section.ANSWER)).isEmpty();
        assertThat(otherType.getSection(Section.AUTHORITY)).hasSize(1);
        assertThat(query("_tcp.lab.test", Type.A).getRcode()).isEqualTo(Rcode.NOERROR);
        assertThat(query("example.com", Type.A).getRcode()).isEqualTo(Rcode.REFUSED);
    }

    @Test
    void theZoneHasItsApexRecords() throws IOException {
        assertThat(query("lab.test", Type.SOA).getSection(Section.ANSWER)).hasSize(1);
        assertThat(query("lab.test", Type.NS).getSection(Section.ANSWER)).hasSize(1);
    }

    /** Otherwise a TCP client would keep using a server that was closed. */
    @Test
    void closingTheServerClosesItsConnections() throws IOException {
        zone.add(records.of("n1", "127.0.0.2"));
        var name = NodeRecords.name("n1.lab.test");
        var wire = Message.newQuery(Record.newRecord(name, Type.A, DClass.IN)).toWire();
        try (var client = new Socket()) {
            client.connect(server.address());
            client.setSoTimeout(TestTimeouts.millis(9_000)); // the server closes idle connections after 10 s
            var out = new DataOutputStream(client.getOutputStream());
            var in = new DataInputStream(client.getInputStream());
            out.writeShort(wire.length);
            out.write(wire);
            assertThat(in.readNBytes(in.readUnsignedShort())).isNotEmpty();
            server.close();
            assertThat(in.read()).isEqualTo(-1);
        }
    }

    @Test
    void anOversizedResponseFallsBackToTcp() throws IOException {
        for (int i = 0; i < 60; i++) {
            zone.add(records.of("node-number-" + i, "127.0.1." + i));
        }
        var datagram = query("_etcd-server._tcp.lab.test", Type.SRV);
        assertThat(datagram.getHeader().getFlag(Flags.TC)).isTrue();
        var whole = query("_etcd-server._tcp.lab.test", Type.SRV, true);
        assertThat(whole.getSection(Section.ANSWER)).hasSize(60);
    }

    @Test
    void droppedRequestsAreNotAnswered() {
        reopen(new DnsFaults(Duration.ZERO, Map.of(), 1, Duration.ZERO));
        assertUnanswered("lab.test", Type.SOA);
    }

    @Test
    void latencyAppliesToBothUdpAndTcp() throws IOException {
        var late = Duration.ofSeconds(3);
        reopen(new DnsFaults(Duration.ZERO, Map.of(), 0, late));
        for (var tcp : List.of(false, true)) {
            var before = time.nanos();
            assertThat(query("lab.test", Type.SOA, tcp).getSection(Section.ANSWER))
                    .hasSize(1);
            assertThat(time.nanos() - before).as("tcp: %s", tcp).isEqualTo(late.toNanos());
        }
    }

    @Test
    void tlsAndASuffixChangeTheServiceNames() throws IOException {
        var services = new NodeRecords.Services("blue", true);
        zone.add(new NodeRecords("lab.test", services, Ports.STANDARD, 5).of("n1", "127.0.0.2"));
        for (var name : List.of("_etcd-server-ssl-blue._tcp", "_etcd-client-ssl-blue._tcp")) {
            assertThat(query(name + ".lab.test", Type.SRV).getSection(Section.ANSWER))
                    .hasSize(1);
        }
        var plain = query("_etcd-server._tcp.lab.test", Type.SRV);
        assertThat(plain.getRcode()).isEqualTo(Rcode.NXDOMAIN);
    }

    @Test
    void aMissReportsHowLongItMayBeCached() {
        var dns = DnsJavaResolver.at(server.address(), Optional.empty(), TIMEOUT);
        assertThat(dns.negativeTtl("lab.test")).contains(Duration.ofSeconds(7));
        var missing = new DnsReadinessCheck("lab.test", 1, time).missing(new DnsReadinessCheck.Observer("n1", dns));
        assertThat(missing).isNotEmpty().allMatch(line -> line.endsWith("(a miss may be cached for 7 s)"));
    }

    @Test
    void aCnameLoopIsNotFollowedForever() throws IOException {
        zone.add(List.of(alias("a", "b"), alias("b", "a")));
        var answer = query("a.lab.test", Type.A);
        assertThat(answer.getSection(Section.ANSWER)).allMatch(it -> it.getType() == Type.CNAME);
        var dns = DnsJavaResolver.at(server.address(), Optional.empty(), TIMEOUT);
        assertThatThrownBy(() -> dns.addresses("a.lab.test")).isInstanceOf(DnsLookupException.class);
    }

    private static Record alias(String from, String to) {
        return new CNAMERecord(NodeRecords.name(from + ".lab.test"), DClass.IN, 5, NodeRecords.name(to + ".lab.test"));
    }

    @Test
    void updatesAreAppliedAndTheirPrerequisitesEnforced() throws IOException {
        var provider = new Rfc2136Provider(server.address(), ZONE, Optional.empty());
        provider.add(records.of("n1", "127.0.0.2"));
        provider.add(records.of("n1", "127.0.0.2"));
        provider.add(records.of("n2", "127.0.0.3"));
        assertThat(provider.records()).hasSize(6);
        provider.remove(records.of("n1", "127.0.0.2"));
        assertThat(provider.records()).hasSize(3).allMatch(it -> it.toString().contains("n2"));

        var conditional = new Update(ZONE);
        conditional.absent(NodeRecords.name("n2.lab.test"));
        conditional.add(records.of("n3", "127.0.0.4").getFirst());
        var resolver = new SimpleResolver(server.address());
        assertThat(resolver.send(conditional).getRcode()).isEqualTo(Rcode.YXDOMAIN);
        var elsewhere = new Update(NodeRecords.name("other.test"));
        elsewhere.add(records.of("n3", "127.0.0.4").getFirst());
        assertThat(resolver.send(elsewhere).getRcode()).isEqualTo(Rcode.NOTAUTH);
        assertThat(provider.records()).hasSize(3);
    }

    @Test
    void theServerSurvivesMalformedRequests() throws IOException {
        try (var socket = new DatagramSocket(ADDRESS)) {
            for (var length : new int[] {0, 3, 11, 12, 40, 600}) {
                var bytes = new byte[length];
                java.util.Arrays.fill(bytes, (byte) 0xc7);
                socket.send(new DatagramPacket(bytes, length, server.address()));
            }
        }
        try (var socket = new java.net.Socket(
                InetAddress.getLoopbackAddress(), server.address().getPort())) {
            socket.getOutputStream().write(new byte[] {0, 4, 1, 2, 3, 4});
        }
        assertThat(query("lab.test", Type.SOA).getRcode()).isEqualTo(Rcode.NOERROR);
    }

    @Test
    void onlyEdnsRequestsGetEdnsResponses() throws IOException {
        assertThat(queryWithEdns(0).getOPT().getPayloadSize()).isEqualTo(1232);
        assertThat(queryWithEdns(0).getSection(Section.ANSWER)).hasSize(1);
        assertThat(queryWithEdns(-1).getOPT()).isNull();
        assertThat(queryWithEdns(1).getRcode()).isEqualTo(Rcode.BADVERS);
    }

    private Message queryWithEdns(int version) throws IOException {
        var query = Message.newQuery(Record.newRecord(ZONE, Type.SOA, DClass.IN));
        if (version >= 0) {
            query.addRecord(new OPTRecord(4096, 0, version), Section.ADDITIONAL);
        }
        var resolver = new SimpleResolver(server.address());
        resolver.setEDNS(-1);
        return resolver.send(query);
    }

    @Test
    void aHostWithOnlyAnIpv6AddressIsFound() throws DnsLookupException {
        zone.add(records.of("n1", "::1"));
        var dns = DnsJavaResolver.at(server.address(), Optional.empty(), TIMEOUT);
        assertThat(dns.addresses("n1.lab.test"))
                .containsExactly("0:0:0:0:0:0:0:1")
                .isEqualTo(dns.addresses("::1"))
                .isEqualTo(dns.addresses("[::1]"));
    }

    @Test
    void theLabsFaultsMakeAnswersWrongSlowAndMissing() throws IOException {
        zone.add(records.of("n1", "127.0.0.2"));
        reopen(faultsOf("dns-wrong"));
        assertThat(query("n1.lab.test", Type.A).toString())
                .contains("127.255.255.254")
                .doesNotContain("127.0.0.2");
        reopen(faultsOf("dns-slow 3s"));
        assertThat(query("n1.lab.test", Type.A).toString()).contains("127.0.0.2");
        assertThat(time.pauses).containsExactly(Duration.ofSeconds(3));
        reopen(faultsOf("dns-missing"));
        assertUnanswered("n1.lab.test", Type.A);
    }

    private static DnsFaults faultsOf(String fault) {
        return DnsFaults.NONE.combinedWith(
                new EffectiveFaults(List.of(new TargetResolver(List.of()).fault(FaultSpec.parse(fault), 1, 0)), 0));
    }

    @Test
    void anAbortedZoneTransferGivesAReadableError() {
        reopen(new DnsFaults(Duration.ZERO, Map.of(), 1, Duration.ZERO));
        assertThatThrownBy(new Rfc2136Provider(server.address(), ZONE, Optional.empty())::records)
                .hasMessageContaining("(it ended too soon)");
    }

    @Test
    void itsPortsAreFreeAsSoonAsItIsClosed() throws IOException {
        var address = server.address();
        for (int round = 0; round < 20; round++) {
            assertThat(query("lab.test", Type.SOA).getRcode()).isEqualTo(Rcode.NOERROR);
            server.close();
            server = DnsServer.open(address, zone, DnsFaults.NONE, time);
        }
    }
}

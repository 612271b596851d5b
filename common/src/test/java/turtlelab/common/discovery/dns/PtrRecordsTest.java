package turtlelab.common.discovery.dns;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Section;
import turtlelab.common.base.TestTimeouts;

class PtrRecordsTest {
    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(60);

    @Test
    void everyPtrRecordOfAnAddressIsReturned() throws Exception {
        var loopback = InetAddress.getLoopbackAddress();
        var names = List.of("a.pond.test", "a.lake.test");
        try (var server = new DatagramSocket(0, loopback)) {
            server.setSoTimeout((int) TIMEOUT.toMillis());
            var dns = DnsJavaResolver.at(
                    new InetSocketAddress(loopback, server.getLocalPort()), Optional.empty(), TIMEOUT);
            var found = CompletableFuture.supplyAsync(
                    () -> dns.names(loopback), Thread.ofVirtual().name("lookup")::start);
            var packet = new DatagramPacket(new byte[512], 512);
            server.receive(packet);
            var reply = new Message(packet.getData());
            reply.getHeader().setFlag(Flags.QR);
            for (var name : names) {
                reply.addRecord(
                        new PTRRecord(reply.getQuestion().getName(), DClass.IN, 60, Name.fromString(name, Name.root)),
                        Section.ANSWER);
            }
            packet.setData(reply.toWire());
            server.send(packet);
            assertThat(found.get()).containsExactlyInAnyOrderElementsOf(names);
        }
    }
}

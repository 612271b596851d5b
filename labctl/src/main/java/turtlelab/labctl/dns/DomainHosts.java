package turtlelab.labctl.dns;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.stream.Stream;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SRVRecord;

/**
 * The hosts that a domain's etcd SRV records point to. Uses the provider's records, because a
 * resolver would cache a negative response.
 */
public record DomainHosts(String domain, List<Record> records) {

    private static final int CONNECT_TIMEOUT_MILLIS = 500;

    /** The host names, relative to the domain. */
    public List<String> names() {
        return services()
                .map(SRVRecord::getTarget)
                .distinct()
                .map(this::withoutDomain)
                .toList();
    }

    /** The hosts that listen on none of their SRV ports. */
    public List<String> unreachable() {
        return names().stream().filter(name -> !isReachable(name)).toList();
    }

    /** All records of one host, SRV records first. */
    public List<Record> of(String name) {
        var host = NodeRecords.name(name + "." + domain);
        return Stream.concat(
                        services().filter(it -> it.getTarget().equals(host)),
                        records.stream().filter(it -> it.getName().equals(host)))
                .toList();
    }

    private Stream<SRVRecord> services() {
        var server = NodeRecords.name(NodeRecords.SERVER + "." + domain);
        var client = NodeRecords.name(NodeRecords.CLIENT + "." + domain);
        return records.stream()
                .filter(SRVRecord.class::isInstance)
                .map(SRVRecord.class::cast)
                .filter(it -> it.getName().equals(server) || it.getName().equals(client));
    }

    private String withoutDomain(Name host) {
        var text = host.toString(true);
        return text.endsWith("." + domain) ? text.substring(0, text.length() - domain.length() - 1) : text;
    }

    private boolean isReachable(String name) {
        var own = of(name);
        return own.stream()
                .filter(SRVRecord.class::isInstance)
                .map(SRVRecord.class::cast)
                .anyMatch(service -> own.stream().anyMatch(it -> listens(it, service.getPort())));
    }

    private static boolean listens(Record address, int port) {
        return switch (address) {
            case ARecord it -> listens(new InetSocketAddress(it.getAddress(), port));
            case AAAARecord it -> listens(new InetSocketAddress(it.getAddress(), port));
            default -> false;
        };
    }

    private static boolean listens(InetSocketAddress address) {
        try (var socket = new Socket()) {
            socket.connect(address, CONNECT_TIMEOUT_MILLIS);
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}

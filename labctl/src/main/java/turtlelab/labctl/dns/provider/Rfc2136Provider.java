package turtlelab.labctl.dns.provider;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;
import org.xbill.DNS.ZoneTransferException;
import org.xbill.DNS.ZoneTransferIn;
import turtlelab.common.base.IoErrors;
import turtlelab.drivers.exec.LabException;

/**
 * A provider for a name server that supports dynamic updates (RFC 2136) and zone transfers (AXFR).
 */
public final class Rfc2136Provider implements DnsProvider {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final InetSocketAddress server;
    private final Name zone;
    private final Optional<TSIG> key;

    /**
     * Creates a provider for a zone.
     *
     * @param key signs requests, if the server requires TSIG
     */
    public Rfc2136Provider(InetSocketAddress server, Name zone, Optional<TSIG> key) {
        this.server = server;
        this.zone = zone;
        this.key = key;
    }

    @Override
    public List<Record> records() {
        try {
            var transfer = ZoneTransferIn.newAXFR(zone, server, key.orElse(null));
            transfer.setTimeout(TIMEOUT);
            transfer.run();
            return transfer.getAXFR().stream()
                    .filter(Rfc2136Provider::isSupported)
                    .distinct()
                    .toList();
        } catch (IOException e) {
            throw failed("did not transfer the zone", IoErrors.describe(e), e);
        } catch (ZoneTransferException e) {
            throw failed("did not transfer the zone", String.valueOf(e.getMessage()), e);
        }
    }

    private static boolean isSupported(Record record) {
        return switch (record.getType()) {
            case Type.A, Type.AAAA, Type.SRV, Type.CNAME -> true;
            default -> false;
        };
    }

    @Override
    public void add(List<Record> records) {
        var update = new Update(zone);
        records.forEach(update::add);
        send(update);
    }

    @Override
    public void remove(List<Record> records) {
        var update = new Update(zone);
        records.forEach(update::delete);
        send(update);
    }

    private void send(Update update) {
        var resolver = new SimpleResolver(server);
        resolver.setTCP(true);
        resolver.setTimeout(TIMEOUT);
        key.ifPresent(resolver::setTSIGKey);
        Message response;
        try {
            response = resolver.send(update);
        } catch (IOException e) {
            throw failed("cannot be reached", IoErrors.describe(e), e);
        }
        if (response.getRcode() != Rcode.NOERROR) {
            throw failed("refuses the update", Rcode.string(response.getRcode()), null);
        }
    }

    private LabException failed(String what, String why, @org.jspecify.annotations.Nullable Exception cause) {
        return new LabException(
                LabException.Kind.UNAVAILABLE,
                "the name server %s:%d %s (%s): is it `labctl dns serve --domain %s`?"
                        .formatted(server.getHostString(), server.getPort(), what, why, zone.toString(true)),
                cause == null ? new IOException(why) : cause);
    }
}

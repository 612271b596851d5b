package turtlelab.labctl.dns.server;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.Message;
import org.xbill.DNS.Section;
import turtlelab.labctl.fault.model.EffectiveFaults;
import turtlelab.labctl.fault.model.FaultKind;

/**
 * The faults that the name server injects.
 *
 * @param delay propagation delay of changes for all clients
 * @param staleFor additional propagation delay by client address
 * @param dropEvery every nth request is dropped; 0 for none
 * @param latency latency added to every response
 * @param wrongAddresses whether every address is replaced by an unused one
 */
public record DnsFaults(
        Duration delay, Map<String, Duration> staleFor, int dropEvery, Duration latency, boolean wrongAddresses) {
    public static final DnsFaults NONE = new DnsFaults(Duration.ZERO, Map.of(), 0, Duration.ZERO);

    public DnsFaults {
        staleFor = Map.copyOf(staleFor);
    }

    /** Faults without wrong addresses. */
    public DnsFaults(Duration delay, Map<String, Duration> staleFor, int dropEvery, Duration latency) {
        this(delay, staleFor, dropEvery, latency, false);
    }

    /** Adds a lab's DNS faults to these. */
    public DnsFaults combinedWith(EffectiveFaults faults) {
        long extraMillis = faults.of(FaultKind.DNS_SLOW)
                .mapToLong(it -> (long) it.dose().amount())
                .sum();
        boolean silent = faults.of(FaultKind.DNS_MISSING).findAny().isPresent();
        return new DnsFaults(
                delay,
                staleFor,
                silent ? 1 : dropEvery,
                latency.plusMillis(extraMillis),
                wrongAddresses || faults.of(FaultKind.DNS_WRONG).findAny().isPresent());
    }

    /**
     * Rewrites the addresses in a response. The wrong address is on loopback, so that no outside
     * host is contacted.
     */
    Message applyTo(Message response) {
        if (!wrongAddresses) {
            return response;
        }
        for (int section : List.of(Section.ANSWER, Section.ADDITIONAL)) {
            for (var it : List.copyOf(response.getSection(section))) {
                if (it instanceof ARecord || it instanceof AAAARecord) {
                    response.removeRecord(it, section);
                }
                if (it instanceof ARecord) {
                    response.addRecord(
                            new ARecord(it.getName(), it.getDClass(), 1, InetAddress.ofLiteral("127.255.255.254")),
                            section);
                }
            }
        }
        return response;
    }

    Duration age(String client) {
        return delay.plus(staleFor.getOrDefault(client, Duration.ZERO));
    }
}

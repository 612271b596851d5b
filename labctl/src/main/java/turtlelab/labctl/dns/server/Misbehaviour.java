package turtlelab.labctl.dns.server;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.Message;
import org.xbill.DNS.Section;
import turtlelab.labctl.fault.kind.Climate;
import turtlelab.labctl.fault.kind.Kind;

/**
 * The faults that the name server injects.
 * @param delay propagation delay of changes for all clients
 * @param staleFor additional propagation delay by client address
 * @param dropEvery every nth request is dropped; 0 for none
 * @param slow latency added to every response
 * @param lies whether every address is replaced by an unused one
 */
public record Misbehaviour(
        Duration delay,
        Map<String, Duration> staleFor,
        int dropEvery,
        Duration slow,
        boolean lies) {
    public static final Misbehaviour NONE =
            new Misbehaviour(Duration.ZERO, Map.of(), 0, Duration.ZERO);

    public Misbehaviour {
        staleFor = Map.copyOf(staleFor);
    }

    /**
 * Faults without wrong addresses.
 */
    public Misbehaviour(
            Duration delay, Map<String, Duration> staleFor, int dropEvery, Duration slow) {
        this(delay, staleFor, dropEvery, slow, false);
    }

    /**
 * Adds a lab's DNS faults to these.
 */
    public Misbehaviour under(Climate climate) {
        long late = climate.of(Kind.DNS_SLOW).mapToLong(it -> (long) it.dose().amount()).sum();
        boolean silent = climate.of(Kind.DNS_MISSING).findAny().isPresent();
        return new Misbehaviour(
                delay,
                staleFor,
                silent ? 1 : dropEvery,
                slow.plusMillis(late),
                lies || climate.of(Kind.DNS_WRONG).findAny().isPresent());
    }

    /**
 * Rewrites the addresses in a response. The wrong address is on loopback, so that no outside host is contacted.
 */
    Message told(Message answer) {
        if (!lies) {
            return answer;
        }
        for (int section : List.of(Section.ANSWER, Section.ADDITIONAL)) {
            for (var it : List.copyOf(answer.getSection(section))) {
                if (it instanceof ARecord || it instanceof AAAARecord) {
                    answer.removeRecord(it, section);
                }
                if (it instanceof ARecord) {
                    answer.addRecord(
                            new ARecord(
                                    it.getName(),
                                    it.getDClass(),
                                    1,
                                    InetAddress.ofLiteral("127.255.255.254")),
                            section);
                }
            }
        }
        return answer;
    }

    Duration age(String client) {
        return delay.plus(staleFor.getOrDefault(client, Duration.ZERO));
    }
}

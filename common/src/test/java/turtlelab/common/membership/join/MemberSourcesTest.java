package turtlelab.common.membership.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import turtlelab.common.discovery.DiscoveryEntry;
import turtlelab.common.discovery.DiscoveryListing;
import turtlelab.common.discovery.DiscoveryRegistry;
import turtlelab.common.discovery.RegistryException;
import turtlelab.common.discovery.dns.Dns;
import turtlelab.common.discovery.dns.DnsLookupException;
import turtlelab.common.discovery.dns.SrvTarget;

/** Tests of what member sources parse, and what they skip with a warning. */
class MemberSourcesTest {
    private final JoinJournal journal = new JoinJournal();

    private static MemberSource service(String size, String... values) {
        return MemberSources.service(new Listed(size, List.of(values)), "http://h/t");
    }

    @Test
    void seedsAreNotCountedAsMembers() {
        assertThat(MemberSources.seeds(List.of("http://a:2379")).summary(1))
                .isEqualTo("asking the seeds http://a:2379 who the members are");
    }

    @Test
    void anEntryMayHaveSeveralUrlsAndIpv6Ones() throws Exception {
        var source = service("3", "a=http://10.1.1.1:2380,a=http://[fd00::1]:2380");
        assertThat(source.list(journal))
                .containsExactly(
                        new MemberSource.Listed(List.of("http://10.1.1.1:2380", "http://[fd00::1]:2380"), List.of()));
        assertThat(journal.lines()).isEmpty();
    }

    /** elastic-etcd crashed on a value without "=". */
    @Test
    void entriesThatCannotBeReadAreLeftOutWithAWarning() throws Exception {
        var source = service(
                "3",
                "http://10.1.1.1:2380",
                "",
                "a=10.1.1.2:2380",
                "a=http://10.1.1.3:2380,b=http://10.1.1.4:2380",
                "c=http://10.1.1.5:2380");
        assertThat(source.list(journal)).hasSize(1);
        assertThat(journal.lines())
                .hasSize(4)
                .allMatch(it -> it.startsWith("warning: entry "))
                .anyMatch(it -> it.contains("is not name=url: \"http://10.1.1.1:2380\""))
                .anyMatch(it -> it.contains("has several names"));
    }

    @Test
    void anInvalidSizeHasItsOwnError() throws Exception {
        assertThat(service("3").size()).hasValue(3);
        for (var nonsense : new String[] {"three", "0", "-1", "99999"}) {
            assertThatThrownBy(() -> service(nonsense).size())
                    .isInstanceOf(RegistryException.class)
                    .hasMessage("discovery: size key is bad (\"" + nonsense + "\")");
        }
        assertThatThrownBy(() -> service("").size()).hasMessage("discovery: size key not found");
    }

    @Test
    void dnsListsSecureMembersFirstAndBothReasonsWhenThereAreNone() throws Exception {
        var zone = Map.of("etcd-server-ssl-blue", "s", "etcd-server-blue", "p");
        assertThat(MemberSources.dns(new Zone(zone), "lab.test", "blue").list(journal))
                .extracting(it -> it.peerUrls().getFirst())
                .containsExactly("https://s:2380", "http://p:2380");
        var none = MemberSources.dns(new Zone(Map.of()), "lab.test", "");
        assertThatThrownBy(() -> none.list(journal))
                .isInstanceOf(DnsLookupException.class)
                .hasMessage("no etcd-server-ssl; no etcd-server");
    }

    private record Listed(String sizeKey, List<String> values) implements DiscoveryRegistry {
        @Override
        public Optional<String> size() {
            return Optional.of(sizeKey).filter(it -> !it.isEmpty());
        }

        @Override
        public DiscoveryListing list() {
            var entries = values.stream()
                    .map(it -> new DiscoveryEntry("id", it, values.indexOf(it)))
                    .toList();
            return new DiscoveryListing(entries, values.size());
        }

        @Override
        public boolean create(String id, String value) {
            return false;
        }

        @Override
        public void put(String id, String value) {}

        @Override
        public boolean delete(String id) {
            return false;
        }

        @Override
        public void await(long index, Duration limit) {}
    }

    private record Zone(Map<String, String> hosts) implements Dns {
        @Override
        public List<SrvTarget> targets(String service, String domain) throws DnsLookupException {
            var host = hosts.get(service);
            if (host == null) {
                throw new DnsLookupException("no " + service, true);
            }
            return List.of(new SrvTarget(0, 0, 2380, host));
        }

        @Override
        public Optional<Duration> negativeTtl(String domain) {
            return Optional.empty();
        }

        @Override
        public List<String> addresses(String host) {
            return List.of();
        }
    }
}

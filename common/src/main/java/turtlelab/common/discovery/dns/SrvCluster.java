package turtlelab.common.discovery.dns;

import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.common.base.UrlAuthority;

/**
 * A builder of the initial cluster from SRV records, by the rules of etcd 3.5. It combines the TLS
 * and the plain service; the target at this node's address gets its name, the others get numbers.
 */
public final class SrvCluster {
    private static final Logger LOG = LoggerFactory.getLogger(SrvCluster.class);

    private final Dns dns;

    public SrvCluster(Dns dns) {
        this.dns = dns;
    }

    /**
     * The domain to query, and the querying node.
     *
     * @param suffix {@code --discovery-srv-name}; may be empty
     */
    public record Query(String domain, String suffix, String name, List<String> peerUrls) {
        public Query {
            peerUrls = List.copyOf(peerUrls);
        }

        private String service(String service) {
            return suffix.isEmpty() ? service : service + "-" + suffix;
        }
    }

    /**
     * The result of a lookup.
     *
     * @param entries {@code name=url}
     * @param targets {@code host:port} of every record, resolvable or not
     * @param problems why records were skipped
     */
    public record Result(List<String> entries, Set<String> targets, List<String> problems) {
        public String initialCluster() {
            return String.join(",", entries);
        }
    }

    /**
     * Queries once.
     *
     * @throws DnsLookupException if there is no usable record
     */
    public Result lookup(Query query) throws DnsLookupException {
        var search = new Search(query);
        var secure = search.collect("https", query.service("etcd-server-ssl"));
        var plain = search.collect("http", query.service("etcd-server"));
        if (search.entries.isEmpty()) {
            var missing = secure.isPresent() && plain.isPresent();
            throw new DnsLookupException(
                    "error querying DNS SRV records for _%s %s"
                            .formatted(query.service("etcd-server-ssl"), String.join("; ", search.failures)),
                    missing);
        }
        return new Result(search.entries, search.targets, search.problems);
    }

    private final class Search {
        private final Query query;
        private final Map<String, String> own = new HashMap<>();
        private final List<String> entries = new ArrayList<>();
        private final Set<String> targets = new LinkedHashSet<>();
        private final List<String> problems = new ArrayList<>();
        private final List<String> failures = new ArrayList<>();
        private int number;

        Search(Query query) {
            this.query = query;
            for (var url : query.peerUrls()) {
                var peer = UrlAuthority.of(URI.create(url));
                resolve(peer.host(), peer.port()).ifPresent(it -> own.put(it, url));
            }
        }

        /** Adds a service's records; returns the error if the lookup fails. */
        Optional<String> collect(String scheme, String service) {
            try {
                var records = dns.targets(service, query.domain());
                records.forEach(record -> collect(scheme, service, record));
                return Optional.empty();
            } catch (DnsLookupException e) {
                failures.add(String.valueOf(e.getMessage()));
                return Optional.of(String.valueOf(e.getMessage()));
            }
        }

        private void collect(String scheme, String service, SrvTarget target) {
            targets.add(target.hostPort());
            var address = resolve(target.host(), target.port());
            if (address.isEmpty()) {
                problem("cannot resolve %s, which %s names".formatted(target.hostPort(), service));
                return;
            }
            var ownUrl = own.get(address.get());
            if (ownUrl != null && !ownUrl.startsWith(scheme + "://")) {
                problem("bootstrap at %s://%s from DNS for %s has scheme mismatch with expected peer %s"
                        .formatted(scheme, target.hostPort(), service, ownUrl));
                return;
            }
            var name = ownUrl == null ? String.valueOf(number++) : query.name();
            entries.add("%s=%s://%s".formatted(name, scheme, target.hostPort()));
        }

        private void problem(String text) {
            LOG.warn("{}", text);
            problems.add(text);
            failures.add(text);
        }

        private Optional<String> resolve(String host, int port) {
            try {
                return dns.addresses(host).stream().findFirst().map(it -> it + ":" + port);
            } catch (DnsLookupException e) {
                LOG.debug("{}", e.getMessage());
                return Optional.empty();
            }
        }
    }

    /** Explains why no SRV record matches this node. */
    public static String comparison(Query query, Result result) {
        return "SRV records lead to %s; our own peer URLs are %s%s"
                .formatted(
                        String.join(", ", result.targets()),
                        String.join(", ", query.peerUrls()),
                        result.problems().isEmpty() ? "" : " (" + String.join("; ", result.problems()) + ")");
    }
}

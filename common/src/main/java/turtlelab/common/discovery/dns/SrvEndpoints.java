package turtlelab.common.discovery.dns;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * A lookup of client URLs in SRV records, ordered by priority and then randomly by weight (RFC
 * 2782). etcd uses the response order.
 */
public final class SrvEndpoints {
    private final Dns dns;
    private final RandomGenerator random;

    public SrvEndpoints(Dns dns, RandomGenerator random) {
        this.dns = dns;
        this.random = random;
    }

    /**
     * A domain's client URLs: HTTPS first, then HTTP.
     *
     * @param suffix {@code --discovery-srv-name}; may be empty
     * @param withPlain whether to include {@code http} URLs
     * @throws DnsLookupException with both reasons if there are none
     */
    public List<String> find(String domain, String suffix, boolean withPlain) throws DnsLookupException {
        var tail = suffix.isEmpty() ? "" : "-" + suffix;
        var urls = new ArrayList<String>();
        var failures = new ArrayList<String>();
        collect("https", "etcd-client-ssl" + tail, domain, urls, failures);
        if (withPlain) {
            collect("http", "etcd-client" + tail, domain, urls, failures);
        }
        if (urls.isEmpty()) {
            throw new DnsLookupException(String.join("; ", failures), true);
        }
        return urls;
    }

    private void collect(String scheme, String service, String domain, List<String> urls, List<String> failures) {
        try {
            for (var target : ordered(dns.targets(service, domain))) {
                urls.add(scheme + "://" + target.hostPort());
            }
        } catch (DnsLookupException e) {
            failures.add(String.valueOf(e.getMessage()));
        }
    }

    List<SrvTarget> ordered(List<SrvTarget> targets) {
        var byPriority = targets.stream()
                .collect(Collectors.groupingBy(SrvTarget::priority))
                .entrySet();
        return byPriority.stream()
                .sorted(java.util.Map.Entry.comparingByKey())
                .flatMap(entry -> weightedShuffle(entry.getValue()).stream())
                .toList();
    }

    /**
     * Targets of weight 0 come first in the running sum, as the RFC requires, so they can be drawn.
     */
    private List<SrvTarget> weightedShuffle(List<SrvTarget> equals) {
        var left = new ArrayList<>(equals);
        left.sort(Comparator.comparingInt(SrvTarget::weight));
        var drawn = new ArrayList<SrvTarget>();
        while (!left.isEmpty()) {
            var sum = left.stream().mapToInt(SrvTarget::weight).sum();
            int mark = random.nextInt(sum + 1);
            int at = 0;
            for (int run = left.getFirst().weight();
                    run < mark;
                    run += left.get(at).weight()) {
                at++;
            }
            drawn.add(left.remove(at));
        }
        return drawn;
    }
}

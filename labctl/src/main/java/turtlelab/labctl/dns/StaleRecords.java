package turtlelab.labctl.dns;

import java.util.List;
import java.util.UUID;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.dns.provider.DnsProvider;

/** The DNS records that earlier clusters left in a domain. */
public record StaleRecords(DnsProvider provider, DnsRegistration registration) {

    /** Generates a unique node name that can later be recognized by its pattern. */
    public static String newName() {
        return "etcd-" + UUID.randomUUID().toString().replace("-", "");
    }

    private static boolean isGenerated(String name) {
        return name.matches("etcd-[0-9a-f]{32}");
    }

    /**
     * Requires a domain without nodes, since a new node that finds extra records would wait for
     * their hosts in vain.
     *
     * @throws LabException with the command that removes them
     */
    void checkNone() {
        var hosts = domainHosts();
        var names = hosts.names();
        if (names.isEmpty()) {
            return;
        }
        var gone = hosts.unreachable();
        throw LabException.refused(
                gone.size() < names.size()
                        ? "%s has a running cluster: take it down, or choose another --domain"
                                .formatted(registration.domain())
                        : "%s has records of nodes that are gone (%d).%nRemove them: `labctl %s`"
                                .formatted(registration.domain(), gone.size(), removalCommand(gone)));
    }

    /** Empty if the name server accepts updates but refuses zone transfers. */
    private DomainHosts domainHosts() {
        try {
            return new DomainHosts(registration.domain(), provider.records());
        } catch (LabException _) {
            return new DomainHosts(registration.domain(), List.of());
        }
    }

    private String removalCommand(List<String> gone) {
        var command = gone.stream().allMatch(StaleRecords::isGenerated)
                ? "dns-cluster destroy"
                : "dns rm " + String.join(" ", gone);
        return command + registration.flags();
    }

    /**
     * Removes the records of unreachable nodes with generated names; other nodes may come back.
     *
     * @return the names of the removed nodes
     */
    public List<String> clear() {
        var hosts = new DomainHosts(registration.domain(), provider.records());
        var gone =
                hosts.unreachable().stream().filter(StaleRecords::isGenerated).toList();
        gone.forEach(name -> provider.remove(hosts.of(name)));
        return gone;
    }
}

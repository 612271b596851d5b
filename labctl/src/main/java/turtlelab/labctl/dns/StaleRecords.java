package turtlelab.labctl.dns;

import java.util.List;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.dns.provider.DnsProvider;
import turtlelab.labctl.lab.NodeNumbering;

/** The DNS records that earlier clusters left in a domain. */
public record StaleRecords(DnsProvider provider, DnsRegistration registration) {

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
        var command = gone.stream().allMatch(NodeNumbering::isUnique)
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
        var gone = hosts.unreachable().stream().filter(NodeNumbering::isUnique).toList();
        gone.forEach(name -> provider.remove(hosts.of(name)));
        return gone;
    }
}

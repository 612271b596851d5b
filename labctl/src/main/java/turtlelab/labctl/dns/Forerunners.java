package turtlelab.labctl.dns;

import java.util.List;
import java.util.UUID;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.labctl.dns.provider.Provider;

/**
 * The DNS records that earlier clusters left in a domain.
 */
public record Forerunners(Provider provider, Publication publication) {

    /**
 * Generates a unique node name that can later be recognized by its pattern.
 */
    public static String newName() {
        return "etcd-" + UUID.randomUUID().toString().replace("-", "");
    }

    private static boolean isOurs(String name) {
        return name.matches("etcd-[0-9a-f]{32}");
    }

    /**
 * Requires a domain without nodes, since a new node that finds extra records would wait for their hosts in vain.
 * @throws LabFailure with the command that removes them
 */
    void checkNone() {
        var there = inhabitants();
        var names = there.names();
        if (names.isEmpty()) {
            return;
        }
        var gone = there.gone();
        throw new LabFailure(
                LabFailure.Kind.REFUSED,
                gone.size() < names.size()
                        ? "%s has a running cluster: take it down, or choose another --domain"
                                .formatted(publication.domain())
                        : "%s has records of nodes that are gone (%d).%nRemove them: `labctl %s`"
                                .formatted(publication.domain(), gone.size(), removal(gone)));
    }

    /**
 * Empty if the name server accepts updates but refuses zone transfers.
 */
    private Inhabitants inhabitants() {
        try {
            return new Inhabitants(publication.domain(), provider.records());
        } catch (LabFailure _) {
            return new Inhabitants(publication.domain(), List.of());
        }
    }

    private String removal(List<String> gone) {
        var words =
                gone.stream().allMatch(Forerunners::isOurs)
                        ? "dns-cluster destroy"
                        : "dns rm " + String.join(" ", gone);
        return words + publication.flags();
    }

    /**
 * Removes the records of unreachable nodes with generated names; other nodes may come back.
 * @return the names of the removed nodes
 */
    public List<String> clear() {
        var there = new Inhabitants(publication.domain(), provider.records());
        var gone = there.gone().stream().filter(Forerunners::isOurs).toList();
        gone.forEach(name -> provider.remove(there.of(name)));
        return gone;
    }
}

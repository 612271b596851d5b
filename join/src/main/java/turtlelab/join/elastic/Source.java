package turtlelab.join.elastic;

import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;
import turtlelab.join.registry.RegistryRefused;
import turtlelab.join.srv.DnsFailure;

/**
 * A listing of a cluster's members, which may be inaccurate.
 */
public interface Source {
    /**
 * A description for messages.
 */
    String where();

    /**
 * All listed members; malformed entries are skipped with a warning.
 */
    List<Listed> list(Journal journal) throws IOException, RegistryRefused, DnsFailure;

    /**
 * A message that summarizes a listing of this size.
 */
    default String told(int listed) {
        return "%s lists %d member%s".formatted(where(), listed, listed == 1 ? "" : "s");
    }

    /**
 * The intended cluster size; empty if the source has none.
 */
    OptionalInt size() throws IOException, RegistryRefused;

    /**
 * Whether a new cluster can be bootstrapped through this source.
 */
    boolean founds();

    /**
 * Registers a new member; does nothing if the source is maintained externally.
 */
    void note(String id, String value) throws IOException, RegistryRefused;

    /**
 * Unregisters a removed member.
 */
    void forget(String id) throws IOException, RegistryRefused;

    /**
 * A listed member.
 * @param peerUrls to query for the member list
 * @param clientUrls to query instead, if the source lists them
 */
    record Listed(List<String> peerUrls, List<String> clientUrls) {}
}

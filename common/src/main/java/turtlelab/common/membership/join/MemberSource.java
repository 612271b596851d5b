package turtlelab.common.membership.join;

import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;
import turtlelab.common.discovery.RegistryException;
import turtlelab.common.discovery.dns.DnsLookupException;

/** A listing of a cluster's members, which may be inaccurate. */
public interface MemberSource {
    /** A description for messages. */
    String description();

    /** All listed members; malformed entries are skipped with a warning. */
    List<Listed> list(JoinJournal journal) throws IOException, RegistryException, DnsLookupException;

    /** A message that summarizes a listing of this size. */
    default String summary(int listed) {
        return "%s lists %d member%s".formatted(description(), listed, listed == 1 ? "" : "s");
    }

    /** The intended cluster size; empty if the source has none. */
    OptionalInt size() throws IOException, RegistryException;

    /** Whether a new cluster can be bootstrapped through this source. */
    boolean canBootstrap();

    /** Registers a new member; does nothing if the source is maintained externally. */
    void register(String id, String value) throws IOException, RegistryException;

    /** Unregisters a removed member. */
    void unregister(String id) throws IOException, RegistryException;

    /**
     * A listed member.
     *
     * @param peerUrls to query for the member list
     * @param clientUrls to query instead, if the source lists them
     */
    record Listed(List<String> peerUrls, List<String> clientUrls) {}
}

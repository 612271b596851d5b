package turtlelab.common.discovery;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * The entries of one discovery token. Every method throws {@link IOException} if the service is
 * unreachable or violates the protocol, and {@link RegistryException} if it returns an error.
 */
public interface DiscoveryRegistry {
    /** The configured cluster size; empty if it is not set. */
    Optional<String> size() throws IOException, RegistryException;

    DiscoveryListing list() throws IOException, RegistryException;

    /** Registers; false when there is such an entry already. */
    boolean create(String id, String value) throws IOException, RegistryException;

    /** Registers or overwrites. */
    void put(String id, String value) throws IOException, RegistryException;

    /** Deletes an entry; false if there was none. */
    boolean delete(String id) throws IOException, RegistryException;

    /**
     * Waits for a change after the index. It may also return on a client or server timeout, so the
     * caller must list again.
     */
    void await(long index, Duration timeout) throws IOException, RegistryException;
}

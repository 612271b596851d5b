package turtlelab.join.registry;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * The entries of one discovery token. Every method throws {@link IOException} if the service is unreachable or violates the protocol, and {@link RegistryRefused} if it returns an error.
 */
public interface Registry {
    /**
 * The configured cluster size; empty if it is not set.
 */
    Optional<String> size() throws IOException, RegistryRefused;

    Listing list() throws IOException, RegistryRefused;

    /** Registers; false when there is such an entry already. */
    boolean create(String id, String value) throws IOException, RegistryRefused;

    /** Registers or overwrites. */
    void put(String id, String value) throws IOException, RegistryRefused;

    /**
 * Deletes an entry; false if there was none.
 */
    boolean delete(String id) throws IOException, RegistryRefused;

    /**
 * Waits for a change after the index. It may also return on a client or server timeout, so the caller must list again.
 */
    void await(long index, Duration limit) throws IOException, RegistryRefused;
}

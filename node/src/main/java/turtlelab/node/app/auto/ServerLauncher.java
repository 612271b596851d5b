package turtlelab.node.app.auto;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import turtlelab.common.client.ClientCredentials;

/** A launcher for this host's own server, which may be started and stopped any number of times. */
public interface ServerLauncher {
    /** How a server starts. */
    sealed interface StartMode {
        /** Bootstraps a cluster of one. */
        record Bootstrapping() implements StartMode {}

        /** Joins these members, {@code name=url,...}, which include its own entry. */
        record Joining(String members) implements StartMode {}

        /** Restarts from existing data. */
        record Resuming() implements StartMode {}
    }

    /** A running server. */
    interface Server extends AutoCloseable {
        /** Completes when it must stop: true if its member was removed, false if it failed. */
        CompletableFuture<Boolean> removed();

        /** Its member ID. */
        long member();

        /** Transfers leadership, syncs and stops; the data stays on disk. */
        @Override
        void close() throws Exception;
    }

    /** Whether there is data of a member on disk. */
    boolean hasData() throws Exception;

    /**
     * Starts the server.
     *
     * @throws Exception with a user-facing message when it cannot
     */
    Server start(StartMode mode) throws Exception;

    /** Archives a removed member's data; returns the new path, or empty if there was no data. */
    Optional<String> archiveData() throws Exception;

    /** The server's certificates and login, which the host also uses as a client. */
    ClientCredentials credentials() throws IOException;
}

package turtlelab.drivers.netns;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.invoke.MethodHandle;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** A factory for sockets in another network namespace, where they stay for their lifetime. */
final class NamespaceSockets {

    private static final int CLONE_NEWNET = 0x40000000;
    private static final int READ_AND_CLOSE_ON_EXEC = 0x80000;

    private NamespaceSockets() {}

    /** Opens the socket on a throwaway thread that enters the namespace with {@code setns(2)}. */
    static ServerSocketChannel socket(Path namespace) throws IOException {
        var result = new CompletableFuture<ServerSocketChannel>();
        Thread.ofPlatform().name("setns").start(() -> {
            try {
                enter(namespace);
                result.complete(ServerSocketChannel.open(StandardProtocolFamily.INET));
            } catch (Throwable e) {
                result.completeExceptionally(e);
            }
        });
        try {
            return result.join();
        } catch (CompletionException e) {
            throw new IOException("cannot enter " + namespace, e);
        }
    }

    private static void enter(Path namespace) throws Throwable {
        try (var arena = Arena.ofConfined()) {
            int file = (int) function("open", ADDRESS, JAVA_INT)
                    .invokeExact(arena.allocateFrom(namespace.toString()), READ_AND_CLOSE_ON_EXEC);
            int result = (int) function("setns", JAVA_INT, JAVA_INT).invokeExact(file, CLONE_NEWNET);
            var _ = (int) function("close", JAVA_INT).invokeExact(file);
            if (result != 0) {
                throw new IOException("setns failed");
            }
        }
    }

    @SuppressWarnings("restricted") // labctl runs with native access; Java has no API for this
    private static MethodHandle function(String name, MemoryLayout... arguments) {
        var linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(JAVA_INT, arguments));
    }
}

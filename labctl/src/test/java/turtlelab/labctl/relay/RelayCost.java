package turtlelab.labctl.relay;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.SplittableRandom;
import turtlelab.join.base.Clock;
import turtlelab.join.motion.LabClock;

/**
 * A benchmark of echo round trips, direct and through a relay; {@code .ci/costs} runs it.
 */
final class RelayCost {
    private static final int TRIPS = 20_000;
    private static final int LARGE = 64 << 10;

    private RelayCost() {}

    public static void main(String[] words) throws IOException {
        var anywhere = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        var clock = Files.createTempFile("relay", ".clock");
        var gate = new Gate(LabClock.open(clock, Clock.SYSTEM), new Lookout(Clock.SYSTEM, () -> 0));
        Files.delete(clock);
        try (var echo = ServerSocketChannel.open().bind(anywhere);
                var door = ServerSocketChannel.open().bind(anywhere);
                var _ =
                        new Relay(
                                door,
                                (InetSocketAddress) echo.getLocalAddress(),
                                _ -> new Link("a", "b"),
                                new Sky(Clock.SYSTEM, new SplittableRandom(1)),
                                gate)) {
            double added = (medianTrip(echo, door, 256) - medianTrip(echo, echo, 256)) / 2e6;
            System.out.printf(
                    "relay: adds %.3f ms each way, carries %.0f MB a second%n",
                    added, 2e3 * LARGE / medianTrip(echo, door, LARGE));
        }
    }

    private static double medianTrip(ServerSocketChannel echo, ServerSocketChannel door, int size)
            throws IOException {
        var nanos = new long[TRIPS];
        var bytes = new byte[size];
        Thread.ofPlatform().daemon().start(() -> echoOne(echo));
        try (var socket = SocketChannel.open(door.getLocalAddress()).socket()) {
            socket.setTcpNoDelay(true);
            for (int i = 0; i < TRIPS; i++) {
                long before = Clock.SYSTEM.nanos();
                socket.getOutputStream().write(bytes);
                new DataInputStream(socket.getInputStream()).readFully(bytes);
                nanos[i] = Clock.SYSTEM.nanos() - before;
            }
        }
        Arrays.sort(nanos);
        return (double) nanos[TRIPS / 2];
    }

    private static void echoOne(ServerSocketChannel echo) {
        try (var socket = echo.accept().socket()) {
            socket.setTcpNoDelay(true);
            socket.getInputStream().transferTo(socket.getOutputStream());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

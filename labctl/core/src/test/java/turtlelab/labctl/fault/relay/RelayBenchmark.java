package turtlelab.labctl.fault.relay;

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
import turtlelab.common.base.Clock;
import turtlelab.common.labclock.LabClock;

/** A benchmark of echo round trips, direct and through a relay; {@code .ci/overhead} runs it. */
final class RelayBenchmark {
    private static final int TRIPS = 20_000;
    private static final int LARGE = 64 << 10;

    private RelayBenchmark() {}

    public static void main(String[] args) throws IOException {
        var anywhere = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        var clock = Files.createTempFile("relay", ".clock");
        var holdQueue =
                new MessageHoldQueue(LabClock.open(clock, Clock.SYSTEM), new TrafficObserver(Clock.SYSTEM, () -> 0));
        Files.delete(clock);
        try (var echo = ServerSocketChannel.open().bind(anywhere);
                var listener = ServerSocketChannel.open().bind(anywhere);
                var _ = new Relay(
                        listener,
                        (InetSocketAddress) echo.getLocalAddress(),
                        _ -> new RelayLink("a", "b"),
                        new LinkFaultTable(Clock.SYSTEM, new SplittableRandom(1)),
                        holdQueue)) {
            double added = (medianTrip(echo, listener, 256) - medianTrip(echo, echo, 256)) / 2e6;
            System.out.printf(
                    "relay: adds %.3f ms each way, carries %.0f MB a second%n",
                    added, 2e3 * LARGE / medianTrip(echo, listener, LARGE));
        }
    }

    private static double medianTrip(ServerSocketChannel echo, ServerSocketChannel listener, int size)
            throws IOException {
        var nanos = new long[TRIPS];
        var bytes = new byte[size];
        Thread.ofPlatform().daemon().start(() -> echoOne(echo));
        try (var socket = SocketChannel.open(listener.getLocalAddress()).socket()) {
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

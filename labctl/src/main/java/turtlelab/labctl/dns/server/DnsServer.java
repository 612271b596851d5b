package turtlelab.labctl.dns.server;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Header;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;
import turtlelab.common.base.Clock;
import turtlelab.drivers.exec.LabException;

/**
 * The name server's UDP and TCP listeners. UDP has one thread; each TCP connection and each
 * deliberately delayed response has a virtual thread. A response too large for a datagram is marked
 * truncated, so the client retries over TCP.
 */
public final class DnsServer implements AutoCloseable {
    private static final int PLAIN_DATAGRAM = 512;
    private static final int MAX_DATAGRAM = 1_232;
    private static final int MAX_MESSAGE = 65_535;
    private static final int MAX_CONNECTIONS = 100;
    private static final int MAX_DELAYED_RESPONSES = 1_000;
    private static final int IDLE_MILLIS = 10_000;
    private static final int RECORDS_PER_MESSAGE = 100;
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    private final DatagramSocket datagrams;
    private final ServerSocket connections;
    private final DnsRequestHandler handler;
    private final Supplier<DnsFaults> faults;
    private final Clock time;
    private final Semaphore connectionPermits = new Semaphore(MAX_CONNECTIONS);
    private final Semaphore delayPermits = new Semaphore(MAX_DELAYED_RESPONSES);
    private final AtomicLong requests = new AtomicLong();
    private final List<Thread> listeners = List.of(
            Thread.ofPlatform().daemon().name("dns-udp").unstarted(this::receive),
            Thread.ofPlatform().daemon().name("dns-tcp").unstarted(this::accept));

    /** Open TCP connections; they are closed with the server. */
    private final Set<Socket> openSockets = ConcurrentHashMap.newKeySet();

    private DnsServer(
            DatagramSocket datagrams,
            ServerSocket connections,
            DnsRequestHandler handler,
            Supplier<DnsFaults> faults,
            Clock time) {
        this.time = time;
        this.datagrams = datagrams;
        this.connections = connections;
        this.handler = handler;
        this.faults = faults;
    }

    /** Starts a server with fixed faults. */
    public static DnsServer open(InetSocketAddress address, DnsZone zone, DnsFaults faults, Clock time) {
        return open(address, zone, () -> faults, time);
    }

    /**
     * Binds both ports and starts serving.
     *
     * @throws LabException if a port cannot be bound
     */
    public static DnsServer open(InetSocketAddress address, DnsZone zone, Supplier<DnsFaults> faults, Clock time) {
        try {
            var tcp = new ServerSocket();
            tcp.setReuseAddress(true);
            tcp.bind(address);
            var same = new InetSocketAddress(address.getAddress(), tcp.getLocalPort());
            var udp = udp(same, tcp);
            var server = new DnsServer(udp, tcp, new DnsRequestHandler(zone), faults, time);
            server.listeners.forEach(Thread::start);
            return server;
        } catch (IOException e) {
            throw new LabException(
                    LabException.Kind.UNAVAILABLE,
                    "cannot listen on %s:%d (%s): choose another address with --listen"
                            .formatted(address.getHostString(), address.getPort(), e.getMessage()),
                    e);
        }
    }

    private static DatagramSocket udp(InetSocketAddress address, ServerSocket tcp) throws IOException {
        try {
            return new DatagramSocket(address);
        } catch (IOException e) {
            tcp.close();
            throw e;
        }
    }

    public InetSocketAddress address() {
        return (InetSocketAddress) connections.getLocalSocketAddress();
    }

    private void receive() {
        var buffer = new byte[MAX_MESSAGE];
        while (!datagrams.isClosed()) {
            var packet = new DatagramPacket(buffer, buffer.length);
            try {
                datagrams.receive(packet);
                respond(packet);
            } catch (IOException _) {
                // One client failed, or the server is closing.
            }
        }
    }

    private void respond(DatagramPacket packet) throws IOException {
        if (dropped()) {
            return;
        }
        var bytes = Arrays.copyOf(packet.getData(), packet.getLength());
        var request = parse(bytes);
        var response = request == null ? formatError(bytes) : respond(request, packet.getAddress());
        if (response == null) {
            return;
        }
        var wire = response.toWire(maxPayload(request));
        send(new DatagramPacket(wire, wire.length, packet.getSocketAddress()));
    }

    private void send(DatagramPacket response) throws IOException {
        if (faults.get().latency().isZero()) {
            datagrams.send(response);
        } else if (delayPermits.tryAcquire()) {
            Thread.ofVirtual().name("dns-slow").start(() -> sendDelayed(response));
        }
    }

    private void sendDelayed(DatagramPacket response) {
        try {
            time.pause(faults.get().latency());
            datagrams.send(response);
        } catch (IOException _) { // closing, or the client is unreachable
            return;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            delayPermits.release();
        }
    }

    /** The largest UDP payload that the client accepts. */
    private static int maxPayload(@org.jspecify.annotations.Nullable Message request) {
        var edns = request == null ? null : request.getOPT();
        return edns == null ? PLAIN_DATAGRAM : Math.clamp(edns.getPayloadSize(), PLAIN_DATAGRAM, MAX_DATAGRAM);
    }

    private Message respond(Message request, InetAddress client) {
        var now = faults.get();
        return now.applyTo(handler.response(request, now.age(client.getHostAddress())));
    }

    private boolean dropped() {
        var number = requests.incrementAndGet();
        int every = faults.get().dropEvery();
        return every > 0 && number % every == 0;
    }

    private static @org.jspecify.annotations.Nullable Message parse(byte[] bytes) {
        try {
            return new Message(bytes);
        } catch (IOException _) {
            return null;
        }
    }

    private static @org.jspecify.annotations.Nullable Message formatError(byte[] bytes) {
        try {
            var header = new Header(bytes);
            var response = new Message(header.getID());
            response.getHeader().setFlag(Flags.QR);
            response.getHeader().setRcode(Rcode.FORMERR);
            return response;
        } catch (IOException _) {
            return null; // Without a header there is no ID to respond to.
        }
    }

    private void accept() {
        while (!connections.isClosed()) {
            try {
                var socket = connections.accept();
                if (connectionPermits.tryAcquire()) {
                    Thread.ofVirtual().name("dns-client").start(() -> serve(socket));
                } else {
                    socket.close();
                }
            } catch (IOException _) {
                // One client failed, or the server is closing.
            }
        }
    }

    private void serve(Socket socket) {
        openSockets.add(socket);
        try (socket) {
            if (connections.isClosed()) {
                return; // accepted during close(), which missed it
            }
            socket.setSoTimeout(IDLE_MILLIS);
            var in = new DataInputStream(socket.getInputStream());
            var out = new DataOutputStream(socket.getOutputStream());
            while (true) {
                var bytes = in.readNBytes(in.readUnsignedShort());
                var request = parse(bytes);
                if (request == null || dropped()) {
                    return;
                }
                time.pause(faults.get().latency());
                respond(request, socket.getInetAddress(), out);
            }
        } catch (IOException _) { // the client disconnected or is idle
            return;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            openSockets.remove(socket);
            connectionPermits.release();
        }
    }

    private void respond(Message request, InetAddress client, DataOutputStream out) throws IOException {
        var question = request.getQuestion();
        var response = respond(request, client);
        if (question == null
                || question.getType() != Type.AXFR
                || response.getRcode() == Rcode.REFUSED
                || response.getRcode() == Rcode.BADVERS) {
            send(response, out);
            return;
        }
        var records = handler.transfer(faults.get().age(client.getHostAddress()));
        for (int i = 0; i < records.size(); i += RECORDS_PER_MESSAGE) {
            var part = new Message(request.getHeader().getID());
            part.getHeader().setFlag(Flags.QR);
            part.getHeader().setFlag(Flags.AA);
            part.addRecord(question, Section.QUESTION);
            DnsRequestHandler.addEdns(part, request);
            records.subList(i, Math.min(records.size(), i + RECORDS_PER_MESSAGE))
                    .forEach(record -> part.addRecord(record, Section.ANSWER));
            send(part, out);
        }
    }

    private static void send(Message response, DataOutputStream out) throws IOException {
        var wire = response.toWire(MAX_MESSAGE);
        out.writeShort(wire.length);
        out.write(wire);
        out.flush();
    }

    /** Closes both ports and all open connections. */
    @Override
    public void close() {
        datagrams.close();
        closeQuietly(connections);
        openSockets.forEach(DnsServer::closeQuietly);
        try {
            for (var listener : listeners) {
                listener.join(STOP_TIMEOUT); // a port stays open while a thread blocks on it
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static void closeQuietly(Closeable port) {
        try {
            port.close();
        } catch (IOException _) { // treat it as closed
            return;
        }
    }
}

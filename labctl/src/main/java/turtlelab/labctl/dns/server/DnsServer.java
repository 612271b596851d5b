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
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.base.Clock;

/**
 * The name server's UDP and TCP listeners. UDP has one thread; each TCP connection and each deliberately delayed response has a virtual thread. A response too large for a datagram is marked truncated, so the client retries over TCP.
 */
public final class DnsServer implements AutoCloseable {
    private static final int PLAIN_DATAGRAM = 512;
    private static final int LARGEST_DATAGRAM = 1_232;
    private static final int LARGEST_MESSAGE = 65_535;
    private static final int MOST_CONNECTIONS = 100;
    private static final int MOST_SLOW_ANSWERS = 1_000;
    private static final int IDLE_MILLIS = 10_000;
    private static final int RECORDS_PER_MESSAGE = 100;
    private static final Duration LONGEST_STOP = Duration.ofSeconds(5);

    private final DatagramSocket datagrams;
    private final ServerSocket connections;
    private final Answers answers;
    private final Supplier<Misbehaviour> misbehaviour;
    private final Clock time;
    private final Semaphore free = new Semaphore(MOST_CONNECTIONS);
    private final Semaphore slow = new Semaphore(MOST_SLOW_ANSWERS);
    private final AtomicLong requests = new AtomicLong();
    private final List<Thread> listeners =
            List.of(
                    Thread.ofPlatform().daemon().name("dns-udp").unstarted(this::receive),
                    Thread.ofPlatform().daemon().name("dns-tcp").unstarted(this::accept));

    /**
 * Open TCP connections; they are closed with the server.
 */
    private final Set<Socket> conversations = ConcurrentHashMap.newKeySet();

    private DnsServer(
            DatagramSocket datagrams,
            ServerSocket connections,
            Answers answers,
            Supplier<Misbehaviour> misbehaviour,
            Clock time) {
        this.time = time;
        this.datagrams = datagrams;
        this.connections = connections;
        this.answers = answers;
        this.misbehaviour = misbehaviour;
    }

    /**
 * Starts a server with fixed faults.
 */
    public static DnsServer open(
            InetSocketAddress address, Zone zone, Misbehaviour misbehaviour, Clock time) {
        return open(address, zone, () -> misbehaviour, time);
    }

    /**
 * Binds both ports and starts serving.
 * @throws LabFailure if a port cannot be bound
 */
    public static DnsServer open(
            InetSocketAddress address, Zone zone, Supplier<Misbehaviour> misbehaviour, Clock time) {
        try {
            var tcp = new ServerSocket();
            tcp.setReuseAddress(true);
            tcp.bind(address);
            var same = new InetSocketAddress(address.getAddress(), tcp.getLocalPort());
            var udp = udp(same, tcp);
            var server = new DnsServer(udp, tcp, new Answers(zone), misbehaviour, time);
            server.listeners.forEach(Thread::start);
            return server;
        } catch (IOException e) {
            throw new LabFailure(
                    LabFailure.Kind.UNAVAILABLE,
                    "cannot listen on %s:%d (%s): choose another address with --listen"
                            .formatted(address.getHostString(), address.getPort(), e.getMessage()),
                    e);
        }
    }

    private static DatagramSocket udp(InetSocketAddress address, ServerSocket tcp)
            throws IOException {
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
        var buffer = new byte[LARGEST_MESSAGE];
        while (!datagrams.isClosed()) {
            var packet = new DatagramPacket(buffer, buffer.length);
            try {
                datagrams.receive(packet);
                answer(packet);
            } catch (IOException _) {
                // One client failed, or the server is closing.
            }
        }
    }

    private void answer(DatagramPacket packet) throws IOException {
        if (dropped()) {
            return;
        }
        var bytes = Arrays.copyOf(packet.getData(), packet.getLength());
        var request = parse(bytes);
        var answer = request == null ? unreadable(bytes) : answer(request, packet.getAddress());
        if (answer == null) {
            return;
        }
        var wire = answer.toWire(room(request));
        send(new DatagramPacket(wire, wire.length, packet.getSocketAddress()));
    }

    private void send(DatagramPacket answer) throws IOException {
        if (misbehaviour.get().slow().isZero()) {
            datagrams.send(answer);
        } else if (slow.tryAcquire()) {
            Thread.ofVirtual().name("dns-slow").start(() -> sendLate(answer));
        }
    }

    private void sendLate(DatagramPacket answer) {
        try {
            time.pause(misbehaviour.get().slow());
            datagrams.send(answer);
        } catch (IOException _) { // closing, or the client is unreachable
            return;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            slow.release();
        }
    }

    /**
 * The largest UDP payload that the client accepts.
 */
    private static int room(@org.jspecify.annotations.Nullable Message request) {
        var edns = request == null ? null : request.getOPT();
        return edns == null
                ? PLAIN_DATAGRAM
                : Math.clamp(edns.getPayloadSize(), PLAIN_DATAGRAM, LARGEST_DATAGRAM);
    }

    private Message answer(Message request, InetAddress client) {
        var now = misbehaviour.get();
        return now.told(answers.answer(request, now.age(client.getHostAddress())));
    }

    private boolean dropped() {
        var number = requests.incrementAndGet();
        int every = misbehaviour.get().dropEvery();
        return every > 0 && number % every == 0;
    }

    private static @org.jspecify.annotations.Nullable Message parse(byte[] bytes) {
        try {
            return new Message(bytes);
        } catch (IOException _) {
            return null;
        }
    }

    private static @org.jspecify.annotations.Nullable Message unreadable(byte[] bytes) {
        try {
            var header = new Header(bytes);
            var answer = new Message(header.getID());
            answer.getHeader().setFlag(Flags.QR);
            answer.getHeader().setRcode(Rcode.FORMERR);
            return answer;
        } catch (IOException _) {
            return null; // Without a header there is no ID to respond to.
        }
    }

    private void accept() {
        while (!connections.isClosed()) {
            try {
                var socket = connections.accept();
                if (free.tryAcquire()) {
                    Thread.ofVirtual().name("dns-client").start(() -> converse(socket));
                } else {
                    socket.close();
                }
            } catch (IOException _) {
                // One client failed, or the server is closing.
            }
        }
    }

    private void converse(Socket socket) {
        conversations.add(socket);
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
                time.pause(misbehaviour.get().slow());
                answer(request, socket.getInetAddress(), out);
            }
        } catch (IOException _) { // the client disconnected or is idle
            return;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            conversations.remove(socket);
            free.release();
        }
    }

    private void answer(Message request, InetAddress client, DataOutputStream out)
            throws IOException {
        var question = request.getQuestion();
        var answer = answer(request, client);
        if (question == null
                || question.getType() != Type.AXFR
                || answer.getRcode() == Rcode.REFUSED
                || answer.getRcode() == Rcode.BADVERS) {
            send(answer, out);
            return;
        }
        var records = answers.transfer(misbehaviour.get().age(client.getHostAddress()));
        for (int i = 0; i < records.size(); i += RECORDS_PER_MESSAGE) {
            var part = new Message(request.getHeader().getID());
            part.getHeader().setFlag(Flags.QR);
            part.getHeader().setFlag(Flags.AA);
            part.addRecord(question, Section.QUESTION);
            Answers.extend(part, request);
            records.subList(i, Math.min(records.size(), i + RECORDS_PER_MESSAGE))
                    .forEach(record -> part.addRecord(record, Section.ANSWER));
            send(part, out);
        }
    }

    private static void send(Message answer, DataOutputStream out) throws IOException {
        var wire = answer.toWire(LARGEST_MESSAGE);
        out.writeShort(wire.length);
        out.write(wire);
        out.flush();
    }

    /**
 * Closes both ports and all open connections.
 */
    @Override
    public void close() {
        datagrams.close();
        quietly(connections);
        conversations.forEach(DnsServer::quietly);
        try {
            for (var listener : listeners) {
                listener.join(LONGEST_STOP); // a port stays open while a thread blocks on it
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static void quietly(Closeable port) {
        try {
            port.close();
        } catch (IOException _) { // treat it as closed
            return;
        }
    }
}

package turtlelab.system.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import turtlelab.common.base.TestTimeouts;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.exec.ShellOutput;

/** A firewall with an nftables table for each closed port. Its rules match only addresses of one test lab. */
final class Firewall implements AutoCloseable {
    static final String REQUIREMENT = "closing a port needs root and nft";

    /** A node listens this far above a port that the lab's relay has taken over. */
    private static final int RELAY_OFFSET = 20_000;

    private final String network;
    private final Set<String> closed = new TreeSet<>();

    /** Removes the rules if the JVM is ended during a test, since a later test may get the same addresses. */
    private final Thread cleanup = new Thread(this::openAll, "firewall-cleanup");

    /** Takes the first three octets of the lab's loopback network. */
    Firewall(String network) {
        this.network = network;
        Runtime.getRuntime().addShutdownHook(cleanup);
    }

    static boolean isAvailable() {
        return nft("list tables").succeeded();
    }

    synchronized void closePort(String host, int port, boolean alsoBehindRelay) {
        assertThat(host).startsWith(network + ".");
        var address = host + ":" + port;
        var ports = alsoBehindRelay ? port + ", " + (port + RELAY_OFFSET) : String.valueOf(port);
        var result = nft("""
                add table ip %1$s
                add chain ip %1$s input { type filter hook input priority 0; }
                add rule ip %1$s input ip daddr %2$s tcp dport { %3$s } reject with tcp reset
                """.formatted(tableOf(address), host, ports));
        assertThat(result.succeeded()).as(result.err()).isTrue();
        closed.add(address);
    }

    /** Removes the rule for this HOST:PORT, if there is one. */
    synchronized void openPort(String address) {
        if (closed.contains(address)) {
            var result = nft("delete table ip " + tableOf(address));
            assertThat(result.succeeded()).as(result.err()).isTrue();
            closed.remove(address);
        }
    }

    synchronized List<String> closedPorts() {
        return List.copyOf(closed);
    }

    private void openAll() {
        closedPorts().forEach(this::openPort);
    }

    private static String tableOf(String address) {
        return "operator_test_" + address.replaceAll("\\D", "_");
    }

    private static ShellOutput nft(String commands) {
        return new LocalShell(TestTimeouts.ofSeconds(60))
                .run(ShellCommand.of("sh", "-c", "PATH=$PATH:/usr/sbin; nft \"$0\"", commands));
    }

    @Override
    public void close() {
        openAll();
        Runtime.getRuntime().removeShutdownHook(cleanup);
    }
}

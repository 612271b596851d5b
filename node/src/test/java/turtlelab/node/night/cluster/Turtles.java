package turtlelab.node.night.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import turtlelab.node.app.TestNode;

/**
 * The members of the soak cluster. One thread changes them; any thread may read them.
 */
public final class Turtles implements AutoCloseable {
    private static final int PATIENCE_SECONDS = 90;

    private final Path directory;
    private final int network;
    private final List<Turtle> members = new CopyOnWriteArrayList<>();
    private boolean closed;

    /**
 * Creates an empty cluster.
 * @param network an address range used by no other run
 */
    public Turtles(Path directory, int network) {
        this.directory = directory;
        this.network = network;
    }

    /**
 * Creates the initial members without starting them.
 */
    public void found(int count) {
        var nodes = IntStream.rangeClosed(1, count).mapToObj(this::node).toList();
        found(nodes);
    }

    /**
 * Makes the members the initial members of a new cluster, with the same data directories.
 */
    public void foundAgain() throws InterruptedException {
        var nodes = members.stream().map(Turtle::node).toList();
        for (var member : members) {
            member.close();
        }
        members.clear();
        found(nodes);
    }

    private void found(List<TestNode> nodes) {
        var list = nodes.stream().map(TestNode::entry).collect(Collectors.joining(","));
        nodes.forEach(node -> members.add(new Turtle(node, log(node), list, "new")));
    }

    /**
 * Creates a member at the first free address. Start it after adding it to the cluster.
 */
    public Turtle newcomer() {
        var names = members.stream().map(Turtle::name).toList();
        var node =
                IntStream.rangeClosed(1, names.size() + 1)
                        .mapToObj(this::node)
                        .filter(it -> !names.contains(it.name()))
                        .findFirst()
                        .orElseThrow();
        return new Turtle(node, log(node), list() + "," + node.entry(), "existing");
    }

    public void welcome(Turtle newcomer) {
        members.add(newcomer);
    }

    /**
 * Stops a member and deletes its data.
 */
    public void dismiss(Turtle member) throws IOException, InterruptedException {
        members.remove(member);
        member.close();
        member.wipe();
    }

    public List<Turtle> all() {
        return members;
    }

    /**
 * The member at an index, modulo the cluster size.
 */
    public Turtle at(int place) {
        return members.get(place % members.size());
    }

    /** One that runs, if there is any. */
    public Turtle any(RandomGenerator chance) {
        var up = members.stream().filter(Turtle::isUp).toList();
        var among = up.isEmpty() ? members : up;
        return among.get(chance.nextInt(among.size()));
    }

    /** The initial cluster that these members make. */
    public String list() {
        return members.stream().map(it -> it.node().entry()).collect(Collectors.joining(","));
    }

    /**
 * Starts enough members for a quorum, which changes need.
 */
    public void raiseForAQuorum() throws Conviction, IOException, InterruptedException {
        long up = members.stream().filter(Turtle::isUp).count();
        if (2 * up <= members.size()) {
            raise();
        }
    }

    /**
 * Starts the members that are down and waits until all are healthy.
 */
    public void raise() throws Conviction, IOException, InterruptedException {
        for (var member : members) {
            start(member);
        }
        for (var member : members) {
            awaitHealth(member);
        }
    }

    public synchronized void start(Turtle member) throws IOException {
        if (!closed) {
            member.start();
        }
    }

    private static void awaitHealth(Turtle member) throws Conviction, InterruptedException {
        long from = System.nanoTime();
        while (!member.isHealthy()) {
            if (System.nanoTime() - from > TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS)) {
                throw new Conviction(
                        "%s is not healthy after %d s (%s); end of its log:\n%s"
                                .formatted(
                                        member.name(),
                                        PATIENCE_SECONDS,
                                        member.health(),
                                        member.end()));
            }
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }

    private TestNode node(int number) {
        return new TestNode(directory, network, number);
    }

    private Path log(TestNode node) {
        return directory.resolve(node.name() + ".log");
    }

    /** Ends all processes; from then on none is started. */
    @Override
    public synchronized void close() throws InterruptedException {
        closed = true;
        for (var member : members) {
            member.close();
        }
    }
}

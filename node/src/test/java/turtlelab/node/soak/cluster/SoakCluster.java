package turtlelab.node.soak.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.node.app.TestNode;

/** The members of the soak cluster. One thread changes them; any thread may read them. */
public final class SoakCluster implements AutoCloseable {
    private static final int TIMEOUT_SECONDS = TestTimeouts.seconds(90);

    private final Path directory;
    private final TestNetwork network = TestNetwork.allocate();
    private final List<SoakMember> members = new CopyOnWriteArrayList<>();
    private boolean closed;

    /** Creates an empty cluster. */
    public SoakCluster(Path directory) {
        this.directory = directory;
    }

    /** Creates the initial members without starting them. */
    public void bootstrap(int count) {
        var nodes = IntStream.rangeClosed(1, count).mapToObj(this::node).toList();
        bootstrap(nodes);
    }

    /** Makes the members the initial members of a new cluster, with the same data directories. */
    public void bootstrapAgain() throws InterruptedException {
        var nodes = members.stream().map(SoakMember::node).toList();
        for (var member : members) {
            member.close();
        }
        members.clear();
        bootstrap(nodes);
    }

    private void bootstrap(List<TestNode> nodes) {
        var list = nodes.stream().map(TestNode::entry).collect(Collectors.joining(","));
        nodes.forEach(node -> members.add(new SoakMember(node, log(node), list, "new")));
    }

    /** Creates a member at the first free address. Start it after adding it to the cluster. */
    public SoakMember newMember() {
        var names = members.stream().map(SoakMember::name).toList();
        var node = IntStream.rangeClosed(1, names.size() + 1)
                .mapToObj(this::node)
                .filter(it -> !names.contains(it.name()))
                .findFirst()
                .orElseThrow();
        return new SoakMember(node, log(node), initialCluster() + "," + node.entry(), "existing");
    }

    public void add(SoakMember newMember) {
        members.add(newMember);
    }

    /** Stops a member and deletes its data. */
    public void remove(SoakMember member) throws IOException, InterruptedException {
        members.remove(member);
        member.close();
        member.wipe();
    }

    public List<SoakMember> all() {
        return members;
    }

    /** The member at an index, modulo the cluster size. */
    public SoakMember at(int index) {
        return members.get(index % members.size());
    }

    /** One that runs, if there is any. */
    public SoakMember any(RandomGenerator random) {
        var up = members.stream().filter(SoakMember::isUp).toList();
        var among = up.isEmpty() ? members : up;
        return among.get(random.nextInt(among.size()));
    }

    /** The initial cluster that these members make. */
    public String initialCluster() {
        return members.stream().map(it -> it.node().entry()).collect(Collectors.joining(","));
    }

    /** Starts enough members for a quorum, which changes need. */
    public void startQuorum() throws SoakViolationException, IOException, InterruptedException {
        long up = members.stream().filter(SoakMember::isUp).count();
        if (2 * up <= members.size()) {
            startAll();
        }
    }

    /** Starts the members that are down and waits until all are healthy. */
    public void startAll() throws SoakViolationException, IOException, InterruptedException {
        for (var member : members) {
            start(member);
        }
        for (var member : members) {
            awaitHealth(member);
        }
    }

    public synchronized void start(SoakMember member) throws IOException {
        if (!closed) {
            member.start();
        }
    }

    private static void awaitHealth(SoakMember member) throws SoakViolationException, InterruptedException {
        long from = System.nanoTime();
        while (!member.isHealthy()) {
            if (System.nanoTime() - from > TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS)) {
                throw new SoakViolationException("%s is not healthy after %d s (%s); end of its log:\n%s"
                        .formatted(member.name(), TIMEOUT_SECONDS, member.health(), member.logTail()));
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

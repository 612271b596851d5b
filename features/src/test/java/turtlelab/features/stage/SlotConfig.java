package turtlelab.features.stage;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Locale;
import java.util.Set;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.docker.DockerDriver;
import turtlelab.drivers.local.LocalDriver;
import turtlelab.drivers.netns.NetnsDriver;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.Lab;
import turtlelab.labctl.lab.LabFile;

/**
 * The lab configuration of a slot: the project's own, overridden by {@code -Dlab.engine} and {@code -Dlab.driver}. Its addresses avoid the user's lab and other slots, except with virtual machines, which are too costly and so are the user's.
 * @param slot the slot's number in this run
 */
record SlotConfig(int slot) {

    private static final int FIRST_NETWORK = 94;

    /**
 * Even an idle lab uses CPU, so a third one only slows two cores down.
 */
    private static final int DEFAULT_SLOTS =
            Math.clamp(Runtime.getRuntime().availableProcessors(), 2, 3);

    private static final int MAX_SLOTS =
            Integer.getInteger("lab.parallelism", Integer.getInteger("lab.stages", DEFAULT_SLOTS));
    private static final String LAN = "10.0.90.";
    private static final Set<String> OWN_LANS = Set.of(NetnsDriver.NAME, DockerDriver.NAME);

    /**
 * The number of parallel labs: one for namespaces, containers and machines. Real etcd starts faster than a JVM, so it needs fewer to finish in the same time.
 */
    static int slotCount() {
        if (MAX_SLOTS < 1) {
            throw new IllegalStateException("-Dlab.parallelism=" + MAX_SLOTS + ": use 1 or more");
        }
        if (!driver().equals(LocalDriver.NAME)) {
            return 1;
        }
        return engine() == Engine.TURTLED ? MAX_SLOTS : Math.min(2, MAX_SLOTS);
    }

    static Engine engine() {
        var asked = System.getProperty("lab.engine", "turtled");
        return Engine.valueOf(asked.toUpperCase(Locale.ROOT));
    }

    static String driver() {
        return System.getProperty("lab.driver", LocalDriver.NAME);
    }

    Lab lab(Path home, int turtles) {
        var lab = LabFile.read(home.resolve(LabFile.NAME));
        return withOwnAddresses(lab.withNodes(turtles))
                .withEngine(engine())
                .withDriver(driver())
                .withTls(Boolean.getBoolean("lab.tls"));
    }

    /** Where its lab is kept. */
    Path folder(Path home) {
        return home.resolve("features/target/lab-%s-%d".formatted(engine(), slot));
    }

    /** The turtle that this lab would have under the name, were it large enough. */
    NodeSpec turtle(Lab lab, String name) {
        var number = Integer.parseInt(name.substring("turtle".length()));
        return withOwnAddresses(lab.withNodes(number)).node(name);
    }

    private Lab withOwnAddresses(Lab lab) {
        var moved = new ArrayList<NodeSpec>();
        for (var node : lab.nodes()) {
            int number = moved.size() + 2;
            var vm = OWN_LANS.contains(driver()) ? LAN + number : node.vm();
            moved.add(new NodeSpec(node.name(), loopback() + number, vm));
        }
        return lab.withNodes(moved);
    }

    private String loopback() {
        int first = engine() == Engine.TURTLED ? FIRST_NETWORK : FIRST_NETWORK + MAX_SLOTS;
        return "127.0.%d.".formatted(first + slot);
    }
}

package turtlelab.labctl.fault.model;

import java.util.function.Predicate;
import turtlelab.drivers.api.DriverCapability;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.MemoryLimiter;
import turtlelab.labctl.lab.TracingHost;

/** What a lab must offer for a fault: the test, and the same in words. */
public enum FaultRequirement {
    NONE("every lab", _ -> true),
    KILL("every lab", lab -> has(lab, DriverCapability.KILL)),
    PAUSE("every lab", lab -> has(lab, DriverCapability.PAUSE)),
    FIREWALL_OR_RELAY(
            "every driver, but docker only as root and with nft",
            lab -> has(lab, DriverCapability.FIREWALL) || has(lab, DriverCapability.RELAY)),
    RELAY_OR_NETEM(
            "every driver but docker", lab -> has(lab, DriverCapability.RELAY) || has(lab, DriverCapability.NETEM)),
    RELAY("the drivers local and netns", lab -> has(lab, DriverCapability.RELAY)),
    TURTLED("the engine turtled", lab -> lab.spec().engine() == Engine.TURTLED),
    TURTLED_OR_STRACE(
            "the engine turtled, or etcd on Linux with strace",
            lab -> TURTLED.isMetBy(lab)
                    || lab.engine().isEtcdOnMachines()
                    || TracingHost.ofThisMachine().findObstacle().isEmpty()),
    TURTLED_OR_VAGRANT(
            "the engine turtled, or etcd on machines (the driver vagrant)",
            lab -> TURTLED.isMetBy(lab) || lab.engine().isEtcdOnMachines()),
    PRLIMIT(
            "machines, or the drivers local and netns on Linux with prlimit (of the package util-linux)",
            MemoryLimiter::isPossibleIn),
    LOCAL_FILES(
            "the drivers local, netns and docker",
            lab -> lab.spec().nodes().stream().allMatch(lab::hasLocalFiles)),
    NAME_SERVER("`labctl dns serve` of this lab", _ -> true);

    private final String where;
    private final Predicate<LiveLab> test;

    FaultRequirement(String where, Predicate<LiveLab> test) {
        this.where = where;
        this.test = test;
    }

    public boolean isMetBy(LiveLab lab) {
        return test.test(lab);
    }

    /** A phrase that names the labs that meet it. */
    public String where() {
        return where;
    }

    private static boolean has(LiveLab lab, DriverCapability capability) {
        return lab.driver().capabilities().contains(capability);
    }
}

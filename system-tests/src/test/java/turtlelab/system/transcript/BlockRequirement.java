package turtlelab.system.transcript;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import turtlelab.drivers.Drivers;
import turtlelab.drivers.api.HostTools;
import turtlelab.drivers.netns.NetnsDriver;

/** A host requirement of a console block, declared above it as in {@code <!-- needs root -->}. */
enum BlockRequirement {
    ROOT,
    /** Containers, whose daemon must be in the page's own network. */
    DOCKER,
    /** Virtual machines, clouds and images: half an hour and gigabytes. */
    MACHINES,
    /** A nested build within the build that tests the page. */
    MAVEN,
    /** Real etcd. */
    ETCD,
    /** etcd 3.4.23, etcd 3.5.30 and Kubernetes, which labctl would offer to download. */
    RELEASES,
    /** etcd 3.5 and 3.6, installed by {@code labctl tools}. */
    UPGRADE,
    PATRONI;

    /** The system property that lists the requirements to opt in to. */
    private static final String OPT_IN_PROPERTY = "manual.with";

    static BlockRequirement of(String word) {
        return Arrays.stream(values())
                .filter(requirement -> requirement.toString().equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no page can need: " + word));
    }

    /** The reason why this host does not meet it; empty if it does. */
    Optional<String> unmetReason(Map<String, String> environment) {
        return switch (this) {
            case ROOT -> Drivers.unmetRequirement(NetnsDriver.NAME, environment);
            case ETCD -> HostTools.findMissing(environment, "etcd");
            case PATRONI -> HostTools.findMissing(environment, "patroni");
            case DOCKER, MACHINES, MAVEN, RELEASES, UPGRADE ->
                List.of(System.getProperty(OPT_IN_PROPERTY, "").split("\\W+")).contains(toString())
                        ? Optional.empty()
                        : Optional.of("played only with -D%s=%s".formatted(OPT_IN_PROPERTY, this));
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

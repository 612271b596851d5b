package turtlelab.features.transcript;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import turtlelab.drivers.Drivers;
import turtlelab.drivers.api.Tools;
import turtlelab.drivers.netns.NetnsDriver;

/** What a session asks of a machine, as {@code <!-- needs root -->} in the line before it says. */
enum Need {
    ROOT,
    /** Containers, whose daemon must be in the page's own network. */
    DOCKER,
    /** Virtual machines, clouds and images: half an hour and gigabytes. */
    MACHINES,
    /** A build within the build that plays the page. */
    MAVEN,
    /** The real one. */
    ETCD,
    PATRONI;

    /** The system property with those that are played because somebody asks for them. */
    private static final String ASKED = "manual.with";

    static Need of(String word) {
        return Arrays.stream(values())
                .filter(need -> need.toString().equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no page can need: " + word));
    }

    /** What this machine lacks for it; empty when it lacks nothing. */
    Optional<String> lacking(Map<String, String> environment) {
        return switch (this) {
            case ROOT -> Drivers.lacking(NetnsDriver.NAME, environment);
            case ETCD -> Tools.lacking(environment, "etcd");
            case PATRONI -> Tools.lacking(environment, "patroni");
            case DOCKER, MACHINES, MAVEN ->
                    List.of(System.getProperty(ASKED, "").split("\\W+")).contains(toString())
                            ? Optional.empty()
                            : Optional.of("played only with -D%s=%s".formatted(ASKED, this));
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

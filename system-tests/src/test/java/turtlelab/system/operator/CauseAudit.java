package turtlelab.system.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import turtlelab.common.base.Json;

/** A comparison of the causes that labctl names during a repair with the mishaps that were applied. */
final class CauseAudit {
    /** The causes that neither follow from another mishap nor appear in the course of a repair. */
    private static final Set<String> PRIMARY = Set.of(
            "certificate",
            "setting",
            "port-closed",
            "disk-full",
            "disk-error",
            "out-of-memory",
            "data-damaged",
            "data-diverged",
            "quota",
            "fault",
            "slowed-time",
            "machine-lost");

    private final Set<String> applied = new TreeSet<>();
    private final Set<String> named = new TreeSet<>();
    private boolean wasAsked;

    void noteApplied(List<String> causes) {
        applied.addAll(causes);
    }

    /** Collects the causes from the JSON of the command that has given advice. */
    void ask(OperatedLab lab, String command) {
        wasAsked = true;
        named.addAll(Json.read(lab.labctl(command + " --json").output()).findValuesAsText("cause"));
    }

    Set<String> named() {
        return named;
    }

    void check() {
        if (wasAsked) {
            assertThat(named.stream().filter(applied::contains))
                    .as("the named causes %s that are among the applied %s", named, applied)
                    .isNotEmpty();
        }
        assertThat(named.stream().filter(it -> PRIMARY.contains(it) && !applied.contains(it)))
                .as("the named causes that no mishap explains")
                .isEmpty();
    }
}

package turtlelab.labctl.client;

/**
 * The reason why a node that responds cannot serve a linearizable read.
 *
 * @param text a phrase for the user
 */
public record HealthProblem(Kind kind, String text) {
    /** The reasons that {@code /health} tells apart. */
    public enum Kind {
        NO_SPACE,
        /** turtled says that its own data is corrupt. */
        OWN_DATA_CORRUPT,
        /** A CORRUPT alarm is raised, for whichever member. */
        CORRUPT_ALARM,
        NO_LEADER,
        READ_FAILED
    }

    /** Reads the field {@code reason} of {@code /health}, which etcd 3.4 leaves empty. */
    static HealthProblem of(String reason, String response) {
        var kind = switch (reason) {
            case "ALARM NOSPACE" -> Kind.NO_SPACE;
            case "ALARM CORRUPT" -> Kind.CORRUPT_ALARM;
            case "RAFT NO LEADER" -> Kind.NO_LEADER;
            default -> reason.startsWith("ALARM CORRUPT: ") ? Kind.OWN_DATA_CORRUPT : Kind.READ_FAILED;
        };
        return new HealthProblem(kind, "it says it is not healthy: " + response);
    }
}

package turtlelab.classroom.lesson;

import turtlelab.classroom.incident.Incident;

/**
 * An incident, as loaded from its directory.
 *
 * @param lesson its hidden setup and two steps: the symptoms, which the setup must cause, and the
 *     repair
 * @param losesOrders whether the setup loses acknowledged orders, which is not held against the
 *     participant
 * @param canaryNode the node that the shop uses first
 */
public record IncidentDefinition(Lesson lesson, Incident incident, boolean losesOrders, String canaryNode) {
    public static final int SYMPTOMS = 1;
    public static final int REPAIR = 2;
}

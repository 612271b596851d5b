package turtlelab.labctl.teach.canary;

import turtlelab.classroom.incident.canary.CanaryClient;

/** The entry point of an incident's canary. A view that has outlived an upgrade starts it by this name. */
public final class Canary {
    private Canary() {}

    public static void main(String[] args) throws InterruptedException {
        CanaryClient.run(args);
    }
}

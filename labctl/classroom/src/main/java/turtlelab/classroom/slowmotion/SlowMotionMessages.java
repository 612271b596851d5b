package turtlelab.classroom.slowmotion;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.drivers.api.Driver;
import turtlelab.drivers.api.DriverCapability;
import turtlelab.labctl.fault.relay.MessageEvent;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.RelayMode;

/** The user-facing messages about a lab's clock speed. */
public record SlowMotionMessages(LiveLab lab) {

    private static final String VIEW_HINT = " The live view still works.";

    /** Whether slow motion works on this driver. */
    public static boolean isPossibleOn(Driver driver) {
        return driver.capabilities().contains(DriverCapability.RELAY);
    }

    /** Why this lab's engine, driver or relay mode rules out slow motion. */
    public Optional<String> unsupportedReason() {
        if (lab.spec().engine() != Engine.TURTLED) {
            return Optional.of("Only turtled can be slowed down: `labctl up --engine turtled`." + VIEW_HINT);
        }
        if (!isPossibleOn(lab.driver())) {
            return Optional.of("Only the turtles of the drivers local and netns share a clock that can be slowed down:"
                    + " `labctl up --driver local`."
                    + VIEW_HINT);
        }
        if (lab.faultDaemon().relayMode().orElse(RelayMode.NONE) == RelayMode.NONE) {
            return Optional.of("Slow motion needs the relay: `labctl up --relay peers && labctl restart`.");
        }
        return Optional.empty();
    }

    /** The clock speed, in a sentence. */
    public static String headline(ClockSpeed clockSpeed) {
        return switch (clockSpeed) {
            case FULL -> "Time runs at normal speed.";
            case TENTH -> "Time runs at a tenth of normal speed, for all turtles.";
            case HUNDREDTH -> "Time runs at a hundredth of normal speed, for all turtles.";
            case HAND -> "Time is paused, for all turtles.";
        };
    }

    /** The same, plus its effect on messages. */
    public String details(ClockSpeed clockSpeed) {
        if (clockSpeed == ClockSpeed.FULL) {
            return headline(clockSpeed);
        }
        if (lab.spec().tls()) {
            return headline(clockSpeed) + " Messages are encrypted, so they pass unseen and at once.";
        }
        return headline(clockSpeed)
                + (clockSpeed == ClockSpeed.HAND
                        ? " Each message is held until you deliver it."
                        : " Messages are delayed, so that you can see them.");
    }

    /** What clients will notice, a line for each. */
    public static List<String> forClients(ClockSpeed clockSpeed) {
        if (clockSpeed == ClockSpeed.FULL) {
            return List.of();
        }
        var lease = clockSpeed == ClockSpeed.HAND
                ? "No lease expires meanwhile."
                : "A lease of 10 s now lasts %d s."
                        .formatted(clockSpeed.toHostTime(Duration.ofSeconds(10)).toSeconds());
        return List.of(
                "`labctl ctl` waits longer. etcdctl gives up after 5 s: add --command-timeout 10m.",
                "A write that timed out may still be applied.",
                lease + " Keys of the v2 API with a TTL use the wall clock.");
    }

    /** A message in a few words. */
    public static String describe(MessageEvent message) {
        return "%d (%s from %s to %s)"
                .formatted(
                        message.number(),
                        message.kind(),
                        message.link().from(),
                        message.link().to());
    }
}

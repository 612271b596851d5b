package turtlelab.classroom.room.message;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import turtlelab.classroom.lesson.StepResult;
import turtlelab.classroom.web.WebException;
import turtlelab.common.text.Printable;

/**
 * The part of a progress report that older participants omit and older rooms ignore. It is cut to fit
 * into a message.
 *
 * @param labSeat the lab's {@code LAB_SEAT}; 0 for none
 * @param failingCheck the feedback on the current step; empty once it is met
 * @param prediction the number of the answer chosen in the current step; 0 for none
 * @param finished the completed lessons, oldest first
 * @param incidents the lab's open or last incident, if any
 * @param view the page of a hosted seat, with the token for the trainer; else empty
 * @param deadEnd whether the step needs an undo or a retry
 * @param steps the results of the latest steps, oldest first
 */
public record SeatDetails(
        int labSeat,
        String failingCheck,
        int prediction,
        List<String> finished,
        List<IncidentResult> incidents,

        @EmptyIfAbsent @JsonInclude(JsonInclude.Include.NON_EMPTY)
        String view,

        @EmptyIfAbsent @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        boolean deadEnd,

        @EmptyIfAbsent @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<StepResult> steps) {
    private static final int MAX_CHECK_LENGTH = 200;
    private static final int MAX_FINISHED_BYTES = 1000;
    private static final int MAX_ANSWERS = 99;
    private static final int MAX_STEPS = 6;
    private static final String LESSON_NAME = "[a-z0-9-]{1,60}";

    public SeatDetails {
        if (prediction < 0 || prediction > MAX_ANSWERS) {
            throw new WebException(400, "no such prediction: send 0 to " + MAX_ANSWERS);
        }
        if (!view.matches("|https?://[\\w.:\\[\\]-]{1,260}/seat#token=\\w{32}")) {
            throw new WebException(400, "this is not the page of a seat");
        }
        failingCheck = shortened(Printable.line(failingCheck, " "));
        finished = latestThatFit(finished);
        incidents = incidents.stream().limit(1).toList();
        steps = steps.stream()
                .skip(Math.max(0, steps.size() - MAX_STEPS))
                .filter(it -> it.lesson().matches(LESSON_NAME))
                .toList();
    }

    public SeatDetails(
            int labSeat, String failingCheck, int prediction, List<String> finished, List<IncidentResult> incidents) {
        this(labSeat, failingCheck, prediction, finished, incidents, "", false, List.of());
    }

    /** No details. */
    public SeatDetails() {
        this(0, "", 0, List.of(), List.of());
    }

    /**
     * One attempt at an incident.
     *
     * @param began identifies the attempt
     * @param state {@link #OPEN}, {@code repaired} or {@code given-up}
     */
    public record IncidentResult(long began, String name, String state, int points, int minutes) {
        public static final String OPEN = "open";

        public IncidentResult {
            name = Printable.line(RoomText.atMost(40, "the incident", name));
            state = Printable.line(RoomText.atMost(20, "the incident's state", state));
        }

        public String describe() {
            return "%s: %s, %d points, %d min".formatted(name, state, points, minutes);
        }
    }

    public SeatDetails withView(String link) {
        return new SeatDetails(labSeat, failingCheck, prediction, finished, incidents, link, deadEnd, steps);
    }

    public boolean hasOpenIncident() {
        return incidents.stream().anyMatch(it -> it.state().equals(IncidentResult.OPEN));
    }

    private static String shortened(String text) {
        return text.codePointCount(0, text.length()) <= MAX_CHECK_LENGTH
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MAX_CHECK_LENGTH - 1)) + "…";
    }

    private static List<String> latestThatFit(List<String> names) {
        var kept = new ArrayList<String>();
        int bytes = 0;
        for (var name : names.reversed()) {
            bytes += ("\"" + name + "\",").getBytes(StandardCharsets.UTF_8).length;
            if (bytes <= MAX_FINISHED_BYTES) {
                kept.addFirst(Printable.line(name));
            }
        }
        return List.copyOf(kept);
    }
}

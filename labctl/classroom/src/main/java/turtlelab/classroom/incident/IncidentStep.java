package turtlelab.classroom.incident;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import turtlelab.classroom.command.CommandEffect;
import turtlelab.classroom.command.ParsedCommand;

/**
 * A command of the participant, timed in milliseconds since the start.
 *
 * @param words the arguments of {@code labctl}
 * @param servedBy the node that served it, if another client sent it; otherwise empty
 */
public record IncidentStep(
        long at,
        List<String> words,
        int exit,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        String servedBy) {
    private static final int USAGE_ERROR = 1;
    private static final int REFUSED = 2;
    private static final Pattern LAB_OPTION = Pattern.compile("--(lab|seat|driver|engine)[= ]\\S+ ?");

    public IncidentStep {
        words = List.copyOf(words);
    }

    /** A command of labctl. */
    public IncidentStep(long at, List<String> words, int exit) {
        this(at, words, exit, "");
    }

    /** Another client's request, named by its etcdctl subcommand. */
    public static IncidentStep served(long at, String verb, String node) {
        return new IncidentStep(at, List.of("ctl", verb), 0, node);
    }

    /** Whether it may have changed something. Reads are free, and so is a command that was refused or mistyped. */
    public boolean changes() {
        var command = command();
        return command.effect().isChange() && exit != USAGE_ERROR && exit != REFUSED && !command.isUsageError(exit);
    }

    private ParsedCommand command() {
        if (!servedBy.isEmpty()) { // the verb of a served request is stored as one word
            return new ParsedCommand("v3 " + words.getLast(), Map.of(), List.of());
        }
        return ParsedCommand.ofRecorded(words).unwrapExec();
    }

    /** Whether one of the earlier steps has healed the same fault, and none has injected a fault since. */
    boolean repeatsHeal(List<IncidentStep> earlier) {
        var line = line();
        return isHeal()
                && earlier.reversed().stream()
                        .takeWhile(it -> it.isHeal() || it.command().effect() != CommandEffect.CHANGES_FAULTS)
                        .anyMatch(it -> it.exit == 0 && it.line().equals(line));
    }

    private boolean isHeal() {
        return command().name().equals("labctl fault heal");
    }

    /** Whether it overrides a guard. */
    public boolean forces() {
        return changes() && words.stream().anyMatch(it -> it.matches("(--|.*[:=])force(-.*|=true)?"));
    }

    /** Whether it reveals this symptom. */
    public boolean reveals(Incident.Symptom symptom) {
        return !command().effect().isChange() && line().contains(symptom.key());
    }

    /** Whether it concerns the exercise or labctl itself, and not the cluster. */
    @JsonIgnore
    public boolean isMeta() {
        return command().effect() == CommandEffect.META;
    }

    private String line() {
        return LAB_OPTION.matcher(String.join(" ", words)).replaceAll("").strip();
    }
}

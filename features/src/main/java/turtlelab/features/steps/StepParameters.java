package turtlelab.features.steps;

import io.cucumber.java.ParameterType;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.actors.OnStage;
import turtlelab.common.base.TestTimeouts;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.abilities.RunProcesses;
import turtlelab.features.lab.ScenarioLab;
import turtlelab.features.lab.ScenarioLabHolder;
import turtlelab.features.lab.ScenarioWarnings;
import turtlelab.labctl.fault.NodeSelector;
import turtlelab.labctl.fault.schedule.ApplicationScript;
import turtlelab.labctl.provider.NodeNames;
import turtlelab.labctl.render.ProgressReporter;
import turtlelab.labctl.timeline.Timeline;

/** The Cucumber parameter types of the steps, and the operator actor. */
public final class StepParameters {
    private static final String NAME = "[\\p{L}][\\p{L}\\p{N}_.-]*";
    private static final String EXTRA = "(?:client outages|process pauses|fast clocks)";
    private static final String TIME = "([0-9]{1,6}) ?(milliseconds?|ms|seconds?|minutes?)";

    /** A client of the cluster, with its own login, watch, lease and lock. */
    @ParameterType(NAME)
    public Actor client(String name) {
        if (RunProcesses.as(theOperator()).isProcess(name)) {
            throw new IllegalArgumentException(("%s is a process, and this step would act in its place:"
                            + " use a step for processes, or another name for the client")
                    .formatted(name));
        }
        return OnStage.stage().shineSpotlightOn(name);
    }

    /** A node of the current lab by its name or role, or one that a step adds. */
    @ParameterType(NAME)
    public NodeSpec turtle(String name) throws InterruptedException {
        if (selector().isRole(name)) {
            return selector().selectOne(name);
        }
        if (!theLab().live().spec().nodeNames().contains(name)) {
            NodeNames.requireUsable(name);
        }
        return theLab().turtle(name);
    }

    private static NodeSelector selector() {
        return new NodeSelector(theLab().live(), ProgressReporter.silent());
    }

    /** The name of a background process. */
    @ParameterType(NAME)
    public String process(String name) {
        return name;
    }

    /** Two or more of them. */
    @ParameterType(NAME + "(?:(?:, |,? and )" + NAME + ")+")
    public List<String> processes(String names) {
        return List.of(names.split(",? and |, ", -1));
    }

    /** A node, a role or the whole lab, as a fault names them. */
    @ParameterType("the lab|the cluster|" + NAME)
    public String target(String words) throws InterruptedException {
        if (words.startsWith("the ")) {
            return "all";
        }
        return selector().isRole(words) ? words : turtle(words).name();
    }

    /** A time that is not scaled. */
    @ParameterType(TIME)
    public Duration duration(String number, String unit) {
        long amount = Long.parseLong(number);
        if (unit.startsWith("sec")) {
            return Duration.ofSeconds(amount);
        }
        return unit.startsWith("min") ? Duration.ofMinutes(amount) : Duration.ofMillis(amount);
    }

    /** A deadline, scaled by {@link TestTimeouts}. */
    @ParameterType(TIME)
    public Duration limit(String number, String unit) {
        return TestTimeouts.of(duration(number, unit));
    }

    /** The faults that random ones include only on request. */
    @ParameterType(EXTRA + "(?:(?:, |,? and )" + EXTRA + ")*")
    public Set<ApplicationScript.OptionalFault> extras(String words) {
        var faults = EnumSet.noneOf(ApplicationScript.OptionalFault.class);
        if (words.contains("pauses")) {
            faults.add(ApplicationScript.OptionalFault.PROCESS_PAUSE);
        }
        if (words.contains("clocks")) {
            faults.add(ApplicationScript.OptionalFault.FAST_CLOCK);
        }
        if (words.contains("outages")) {
            faults.add(ApplicationScript.OptionalFault.CLIENT_OUTAGE);
        }
        return faults;
    }

    /** A number of things. */
    @ParameterType("no|[0-9]{1,9}")
    public Long count(String word) {
        return word.equals("no") ? 0 : Long.parseLong(word);
    }

    /** An etcd permission type. */
    @ParameterType("read and write|read|write")
    public String access(String words) {
        return words.replace(" and ", "").toUpperCase(Locale.ROOT);
    }

    public static Actor theOperator() {
        return OnStage.stage().shineSpotlightOn("the operator");
    }

    static ScenarioLab theLab() {
        return ScenarioLabHolder.current().lab();
    }

    static Timeline theTimeline() {
        return ScenarioLabHolder.current().timeline();
    }

    static ScenarioWarnings theWarnings() {
        return ScenarioLabHolder.current().warnings();
    }
}

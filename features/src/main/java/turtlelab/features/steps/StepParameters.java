package turtlelab.features.steps;

import io.cucumber.java.ParameterType;
import java.time.Duration;
import java.util.Locale;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.actors.OnStage;
import turtlelab.common.base.TestTimeouts;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.lab.ScenarioLab;
import turtlelab.features.lab.ScenarioLabHolder;

/** The Cucumber parameter types of the steps, and the operator actor. */
public final class StepParameters {
    private static final String NAME = "[\\p{L}][\\p{L}\\p{N}_.-]*";

    /** A client of the cluster, with its own login, watch, lease and lock. */
    @ParameterType(NAME)
    public Actor client(String name) {
        return OnStage.stage().shineSpotlightOn(name);
    }

    /** A node of the current lab, or one that a step adds. */
    @ParameterType(NAME)
    public NodeSpec turtle(String name) {
        return theLab().turtle(name);
    }

    /** The name of a background process. */
    @ParameterType(NAME)
    public String process(String name) {
        return name;
    }

    /** A timeout, scaled by {@link TestTimeouts}. */
    @ParameterType("([0-9]{1,6}) seconds?")
    public Duration limit(String seconds) {
        return TestTimeouts.ofSeconds(Long.parseLong(seconds));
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
}

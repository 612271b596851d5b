package turtlelab.features.steps;

import io.cucumber.java.ParameterType;
import java.time.Duration;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.actors.OnStage;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.fixture.LabSlot;
import turtlelab.features.fixture.ScenarioTimeouts;

/** The Cucumber parameter types of the steps, and the operator actor. */
public final class StepParameters {

    /** A client of the cluster, by a first name. */
    @ParameterType("Ada|Bob")
    public Actor client(String name) {
        return OnStage.theActorCalled(name);
    }

    /** A node of the current lab. */
    @ParameterType("turtle[1-9]")
    public NodeSpec turtle(String name) {
        return LabSlot.currentSlot().lab().turtle(name);
    }

    /** A timeout, scaled by {@link ScenarioTimeouts}. */
    @ParameterType("([0-9]+) seconds?")
    public Duration limit(String seconds) {
        return ScenarioTimeouts.ofSeconds(Long.parseLong(seconds));
    }

    static Actor theOperator() {
        return OnStage.theActorCalled("the operator");
    }
}

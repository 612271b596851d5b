package turtlelab.labctl.scenario;

import java.io.IOException;
import java.io.PrintStream;
import turtlelab.labctl.provider.CliSession;

/**
 * A service that runs Gherkin features. Its implementation is not in labctl's jar, because Cucumber
 * and Serenity are larger than all other commands together.
 */
public interface FeatureRunner {

    /** Returns the exit code. */
    int run(TestPlan plan, CliSession session) throws IOException, InterruptedException;

    /** Lists the steps of the library, and those in the jars of the selection. */
    void listSteps(TestPlan.Selection selection, boolean json, PrintStream out) throws IOException;
}

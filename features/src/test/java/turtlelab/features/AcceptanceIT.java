package turtlelab.features;

import static io.cucumber.junit.platform.engine.Constants.GLUE_PROPERTY_NAME;
import static io.cucumber.junit.platform.engine.Constants.PLUGIN_PROPERTY_NAME;

import org.junit.platform.suite.api.ConfigurationParameter;
import org.junit.platform.suite.api.IncludeEngines;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/**
 * The runner of all scenarios. {@code -Dlab.engine=etcd} runs them on real etcd, {@code
 * -Dcucumber.filter.name=…} selects some. Features run in parallel ({@code
 * junit-platform.properties}), the scenarios of each sequentially.
 */
@Suite(failIfNoTests = false) // -Dgroups may select only other tests
@IncludeEngines("cucumber")
@SelectPackages("features")
@ConfigurationParameter(key = GLUE_PROPERTY_NAME, value = "turtlelab.features")
@ConfigurationParameter(
        key = PLUGIN_PROPERTY_NAME,
        value = "io.cucumber.core.plugin.SerenityReporterParallel,turtlelab.features.steps.StepTracker,summary")
public class AcceptanceIT {}

package turtlelab.features;

import static io.cucumber.junit.platform.engine.Constants.GLUE_PROPERTY_NAME;
import static io.cucumber.junit.platform.engine.Constants.PLUGIN_PROPERTY_NAME;

import org.junit.platform.suite.api.ConfigurationParameter;
import org.junit.platform.suite.api.IncludeEngines;
import org.junit.platform.suite.api.IncludeTags;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/**
 * The runner of the features health, member add and failure, which are tagged {@code @core}. It is the only integration
 * test of a plain {@code ./mvnw verify}. Other builds leave it out, since {@link AcceptanceIT} includes its scenarios.
 */
@Suite(failIfNoTests = false) // BuildSummary knows whether the build was meant to run it
@IncludeEngines("cucumber")
@SelectPackages("features")
@IncludeTags("core")
@ConfigurationParameter(key = GLUE_PROPERTY_NAME, value = "turtlelab.features")
@ConfigurationParameter(
        key = PLUGIN_PROPERTY_NAME,
        value = "io.cucumber.core.plugin.SerenityReporterParallel,turtlelab.features.steps.StepTracker,summary")
public class CoreFeaturesIT {}

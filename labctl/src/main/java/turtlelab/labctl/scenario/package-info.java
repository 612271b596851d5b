/** The contract between {@code labctl test} and the runner of Gherkin features, which has a jar of its own. */
@NullMarked
package turtlelab.labctl.scenario;

import org.jspecify.annotations.NullMarked;

package turtlelab.node.house;

import java.util.List;

/**
 * A rule that checks one file.
 */
@FunctionalInterface
interface Rule {

    List<Finding> check(Source source);
}

package turtlelab.system.rules;

import java.util.List;

/** A rule that checks one file. */
@FunctionalInterface
interface FileRule {

    List<RuleViolation> check(SourceFile source);
}

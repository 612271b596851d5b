/** Parsing of user-written YAML files, with error messages that name the line and key. */
@NullMarked
package turtlelab.drivers.yaml;

import org.jspecify.annotations.NullMarked;

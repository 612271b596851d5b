/**
 * Parsing of user-edited YAML, and etcd's configuration keys. Callers must provide SnakeYAML.
 */
@NullMarked
package turtlelab.join.yaml;

import org.jspecify.annotations.NullMarked;

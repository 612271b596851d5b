/** Parsing of user-edited YAML, and etcd's configuration keys. Callers must provide SnakeYAML. */
@NullMarked
package turtlelab.common.yaml;

import org.jspecify.annotations.NullMarked;

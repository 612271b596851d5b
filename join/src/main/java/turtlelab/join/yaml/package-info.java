/** YAML as people save it, and etcd's keys in it; who reads some brings SnakeYAML along. */
@NullMarked
package turtlelab.join.yaml;

import org.jspecify.annotations.NullMarked;

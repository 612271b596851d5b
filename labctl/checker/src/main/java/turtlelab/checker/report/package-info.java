/** The checker's reports: text, HTML and JSON. */
@NullMarked
package turtlelab.checker.report;

import org.jspecify.annotations.NullMarked;

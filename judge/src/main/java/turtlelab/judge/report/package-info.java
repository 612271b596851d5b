/**
 * The checker's reports: text, HTML and JSON.
 */
@NullMarked
package turtlelab.judge.report;

import org.jspecify.annotations.NullMarked;

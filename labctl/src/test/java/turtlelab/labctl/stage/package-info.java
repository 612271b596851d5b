/**
 * Shared test fixtures: a recording driver, fake nodes, captured streams.
 */
package turtlelab.labctl.stage;

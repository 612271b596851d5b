/**
 * The diagnosis of a lab, in three values. {@code EvidenceCollector} gathers the {@code Evidence}, and is the only part
 * with I/O. {@code CauseFinder} derives the {@code Finding}s from it, and {@code RepairPlanner} the {@code
 * RepairStep}s.
 */
@NullMarked
package turtlelab.labctl.lab.diagnosis;

import org.jspecify.annotations.NullMarked;

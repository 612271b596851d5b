/** Tests of faults on labs of real processes. */
package turtlelab.system.faults;

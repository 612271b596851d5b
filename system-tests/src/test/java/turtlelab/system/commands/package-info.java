/** Tests of labctl's commands and of the JUnit extension on labs of real processes. */
package turtlelab.system.commands;

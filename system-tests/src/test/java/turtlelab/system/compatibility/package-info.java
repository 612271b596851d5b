/** Tests that the programs and files of earlier releases keep working. */
package turtlelab.system.compatibility;

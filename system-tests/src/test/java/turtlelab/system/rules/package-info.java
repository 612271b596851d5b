/** The conventions and architecture rules that span all modules. */
package turtlelab.system.rules;

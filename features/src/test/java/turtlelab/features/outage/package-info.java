/** Tests of the client outages on generated set-ups. */
package turtlelab.features.outage;

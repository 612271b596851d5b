/** What all pages share: a server, and the guards that keep other sites away from it. */
@NullMarked
package turtlelab.classroom.web;

import org.jspecify.annotations.NullMarked;

/** The storage's file layer: a small file interface, and an MVStore file store on top of it. */
@NullMarked
package turtlelab.node.storage.files;

import org.jspecify.annotations.NullMarked;

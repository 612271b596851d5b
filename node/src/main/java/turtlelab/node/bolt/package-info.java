/**
 * Files of bbolt, etcd's database: named buckets of ordered entries, each a B+ tree of pages. They
 * are read and written as a whole, in bounded memory; what the entries mean is not known here.
 */
@NullMarked
package turtlelab.node.bolt;

import org.jspecify.annotations.NullMarked;

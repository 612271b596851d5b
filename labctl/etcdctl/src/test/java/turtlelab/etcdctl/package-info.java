/** Tests of the client against fakes and against the real etcdctl. */
package turtlelab.etcdctl;

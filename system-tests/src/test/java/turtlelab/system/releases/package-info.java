/** Tests with releases of etcd and Kubernetes. */
package turtlelab.system.releases;

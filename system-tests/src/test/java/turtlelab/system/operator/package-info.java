/** The random operator, which tests the verdicts and the advice of labctl against the real etcdctl. */
package turtlelab.system.operator;

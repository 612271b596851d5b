package turtlelab.node.grpc;

/** The version of etcd's API that this node implements. */
public final class ApiLevel {
    /** The version in {@code /version} and Status, by which clients select features. */
    public static final String SERVER = "3.4.23";

    private ApiLevel() {}
}

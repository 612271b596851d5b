package turtlelab.node.state.v2;

/** The action of a v2 event, with etcd's name for it. */
public enum V2Action {
    GET("get"),
    SET("set"),
    CREATE("create"),
    UPDATE("update"),
    DELETE("delete"),
    COMPARE_AND_SWAP("compareAndSwap"),
    COMPARE_AND_DELETE("compareAndDelete"),
    EXPIRE("expire");

    private final String wireName;

    V2Action(String wireName) {
        this.wireName = wireName;
    }

    /** Whether the key is gone afterwards. */
    public boolean removes() {
        return switch (this) {
            case DELETE, COMPARE_AND_DELETE, EXPIRE -> true;
            case GET, SET, CREATE, UPDATE, COMPARE_AND_SWAP -> false;
        };
    }

    /** The name on the wire. */
    public String wireName() {
        return wireName;
    }
}

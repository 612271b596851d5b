package turtlelab.node.state.v2.tree;

/**
 * A file or directory of the tree. Immutable, so readers may keep any version of the tree. A node
 * does not know its own path.
 */
sealed interface V2Node {
    Stamps stamps();

    default boolean isDirectory() {
        return this instanceof Directory;
    }

    default boolean expires() {
        return stamps().expiresAtMillis() != 0;
    }

    record File(String value, Stamps stamps) implements V2Node {}

    record Directory(V2Children children, Stamps stamps) implements V2Node {
        Directory with(V2Children others) {
            return new Directory(others, stamps);
        }
    }

    /**
     * A node's indexes and expiry.
     *
     * @param expiresAtMillis wall clock; 0 for never
     */
    record Stamps(long modifiedIndex, long createdIndex, long expiresAtMillis) {
        /** For the root, which is never created. */
        static final Stamps NONE = new Stamps(0, 0, 0);

        static Stamps createdAt(long index, long expiresAtMillis) {
            return new Stamps(index, index, expiresAtMillis);
        }
    }
}

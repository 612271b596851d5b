package turtlelab.common.base;

/** The identity of this test JVM, used to give parallel forks distinct addresses. */
public final class TestFork {

    private TestFork() {}

    /** The number of this process, from 1. */
    public static int number() {
        return Integer.getInteger("test.process", 1);
    }
}

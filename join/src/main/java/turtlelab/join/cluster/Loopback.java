package turtlelab.join.cluster;

import java.util.List;

/**
 * Checks for loopback URLs.
 */
public final class Loopback {
    private Loopback() {}

    /**
 * Whether a node has only loopback URLs although some members have other addresses.
 */
    public static boolean misleads(List<String> own, List<String> others) {
        return own.stream().allMatch(Loopback::isOne) && !others.stream().allMatch(Loopback::isOne);
    }

    private static boolean isOne(String url) {
        return url.matches("https?://(127\\.[0-9.]+|localhost|\\[::1])(:.*)?");
    }
}

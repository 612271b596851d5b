package turtlelab.common.client;

import java.util.List;

/** Checks for loopback URLs. */
public final class LoopbackUrls {
    private LoopbackUrls() {}

    /** Whether a node has only loopback URLs although some members have other addresses. */
    public static boolean unreachableByPeers(List<String> own, List<String> others) {
        return own.stream().allMatch(LoopbackUrls::isLoopback)
                && !others.stream().allMatch(LoopbackUrls::isLoopback);
    }

    private static boolean isLoopback(String url) {
        return url.matches("https?://(127\\.[0-9.]+|localhost|\\[::1])(:.*)?");
    }
}

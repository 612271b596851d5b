package turtlelab.node.discovery;

import turtlelab.node.base.UrlSet;

/**
 * The flags that describe the cluster to bootstrap or join; used only with an empty data dir.
 *
 * @param list the raw {@code name=url,...}, parsed only when needed, as in etcd
 * @param existing whether the initial cluster state is "existing"
 */
public record BootstrapFlags(String name, UrlSet advertisedPeerUrls, InitialList list, boolean existing) {

    /** The raw initial member list, and the token that distinguishes clusters with equal lists. */
    public record InitialList(String text, String token) {}
}

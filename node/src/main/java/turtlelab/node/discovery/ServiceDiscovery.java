package turtlelab.node.discovery;

import java.nio.file.Path;
import turtlelab.common.base.Clock;
import turtlelab.common.discovery.DiscoveryClient;
import turtlelab.common.discovery.DiscoveryRegistry;
import turtlelab.common.discovery.DiscoveryUrl;
import turtlelab.common.discovery.RegistrationResult;
import turtlelab.common.discovery.V2DiscoveryRegistry;
import turtlelab.common.discovery.V3DiscoveryRegistry;
import turtlelab.node.base.MemberIds;
import turtlelab.node.discovery.BootstrapFlags.InitialList;

/**
 * A discovery that registers this node at a discovery service and blocks until all initial members
 * have registered. As in etcd, member IDs derive from the discovery URL or the v3 token.
 */
public final class ServiceDiscovery {
    private final DiscoveryRegistry registry;
    private final String token;
    private final String location;
    private final Path dataDir;

    private ServiceDiscovery(DiscoveryRegistry registry, String token, String location, Path dataDir) {
        this.registry = registry;
        this.token = token;
        this.location = location;
        this.dataDir = dataDir;
    }

    /** Uses a discovery URL. */
    public static ServiceDiscovery at(DiscoveryUrl url, Path dataDir) {
        return new ServiceDiscovery(new V2DiscoveryRegistry(url), url.text(), url.text(), dataDir);
    }

    /** Uses the v3 keys of another cluster. */
    public static ServiceDiscovery in(DiscoveryMethod.V3Keys keys, Path dataDir) {
        var registry = new V3DiscoveryRegistry(keys.endpoints(), keys.token(), keys.credentials());
        return new ServiceDiscovery(registry, keys.token(), keys.describe(), dataDir);
    }

    /** Registers, waits, and adds the initial members to the flags. */
    public InitialMembers find(BootstrapFlags flags) throws InterruptedException {
        var id = MemberIds.forBootstrap(flags.advertisedPeerUrls(), token);
        var client = new DiscoveryClient(registry, location, Clock.SYSTEM, Integer.MAX_VALUE);
        return switch (client.register(id.hex(), flags.list().text())) {
            case RegistrationResult.Complete(var cluster) ->
                new InitialMembers.Known(new BootstrapFlags(
                        flags.name(), flags.advertisedPeerUrls(), new InitialList(cluster, token), false));
            case RegistrationResult.Full(var _) -> refused("discovery: cluster is full");
            case RegistrationResult.DuplicateId _ -> new InitialMembers.Refused(duplicateId(flags.name()));
            case RegistrationResult.DuplicateName _ -> new InitialMembers.Refused(duplicateName());
            case RegistrationResult.Unusable(var why) -> refused(why);
        };
    }

    private InitialMembers refused(String why) {
        return new InitialMembers.Refused("""
                failed to join discovery cluster (%s)
                discovery token %s was used, but failed to bootstrap the cluster.
                please generate a new discovery token and try to bootstrap again.\
                """.formatted(why, location));
    }

    private String duplicateId(String name) {
        return """
        member "%s" has previously registered with discovery service token (%s).
        But etcd could not find valid cluster configuration in the given data dir (%s).
        Please check the given data dir path if the previous bootstrap succeeded
        or use a new discovery token if the previous bootstrap failed.\
        """.formatted(name, location, dataDir);
    }

    private String duplicateName() {
        return """
        member with duplicated name has registered with discovery service token(%s).
        please check (cURL) the discovery token for more information.
        please do not reuse the discovery token and generate a new one to bootstrap the cluster.\
        """.formatted(location);
    }
}

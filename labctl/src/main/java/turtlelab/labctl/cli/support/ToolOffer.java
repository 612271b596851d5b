package turtlelab.labctl.cli.support;

import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LabEngine;
import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.lab.ProgramLocator;
import turtlelab.labctl.provider.CliSession;
import turtlelab.labctl.tools.Platform;
import turtlelab.labctl.tools.ToolInstaller;
import turtlelab.labctl.tools.ToolVersion;

/** An offer to download the tools that a command needs. */
public record ToolOffer(CliSession session) {
    /** Returns whether the tool is there, or was installed with the user's consent. */
    public boolean offer(ToolVersion tool) {
        return offer(tool, Platform.ofHost());
    }

    private boolean offer(ToolVersion tool, Platform platform) {
        var programs = session.context().programLocator();
        boolean isInstalled = platform.isHost()
                ? programs.find(tool).isPresent()
                : programs.findEtcdFor(platform, tool).isPresent();
        try {
            return isInstalled
                    || new ToolInstaller(session.environment(), session.streams(), platform)
                            .install(tool.toRelease(), "");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Installs the etcd of this name, if it is a version and missing. */
    public void requireEtcd(String binary) {
        requireEtcd(binary, Platform.ofHost());
    }

    /** The same in the build for a platform. */
    public void requireEtcd(String binary, Platform platform) {
        if (ToolVersion.namesEtcd(binary) && !offer(ToolVersion.parse(binary), platform)) {
            throw ProgramLocator.notInstalled(binary, platform);
        }
    }

    /** Installs the versions that a lab of etcd names. */
    public void requireEtcd(LabSpec lab) {
        if (lab.engine() == Engine.ETCD) {
            var platform = LabEngine.platformOf(lab);
            var byDefault = platform.isHost() ? "" : ToolVersion.DEFAULT_ETCD;
            lab.nodes().stream()
                    .map(it -> lab.binary(it).orElse(byDefault))
                    .distinct()
                    .forEach(it -> requireEtcd(it, platform));
        }
    }
}

package turtlelab.labctl.cli.support;

import java.util.Set;
import turtlelab.labctl.lab.Engine;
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
        try {
            return session.context().programLocator().find(tool).isPresent()
                    || new ToolInstaller(session.environment(), session.streams(), Platform.ofHost())
                            .install(tool.toRelease(), "");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Installs the etcd of this name, if it is a version and missing. */
    public void requireEtcd(String binary) {
        if (ToolVersion.namesEtcd(binary) && !offer(ToolVersion.parse(binary))) {
            throw ProgramLocator.notInstalled(binary);
        }
    }

    /** Installs the versions that a lab of etcd names. */
    public void requireEtcd(LabSpec lab) {
        if (lab.engine() == Engine.ETCD) {
            Set.copyOf(lab.binaries().values()).forEach(this::requireEtcd);
        }
    }
}

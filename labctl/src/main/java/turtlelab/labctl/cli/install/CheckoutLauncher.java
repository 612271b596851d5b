package turtlelab.labctl.cli.install;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import turtlelab.labctl.install.InstallPaths;
import turtlelab.labctl.install.LabctlInstaller;

/** The launcher script of a checkout, which passes its own path to labctl. */
final class CheckoutLauncher {

    /** The message for when no launcher has passed its path. */
    static final String PACKAGED = "This labctl came with a package: its package manager installs and removes it.";

    private CheckoutLauncher() {}

    static Optional<Path> find() {
        return Optional.ofNullable(System.getProperty("labctl.launcher")).map(Path::of);
    }

    static LabctlInstaller installation(Path launcher, Map<String, String> environment) {
        var user = System.getProperty("user.name", "");
        return new LabctlInstaller(InstallPaths.of(user, environment), launcher);
    }
}

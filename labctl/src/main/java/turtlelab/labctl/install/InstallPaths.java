package turtlelab.labctl.install;

import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import turtlelab.common.host.HostSystem;
import turtlelab.drivers.exec.LabException;

/** The directories where shells look for programs and for completions. */
public record InstallPaths(Path programs, Path bash, Path zsh, Path fish) {

    /** System-wide paths for root, otherwise those of the user with this environment. */
    public static InstallPaths of(String user, Map<String, String> environment) {
        if (HostSystem.isWindows()) {
            throw LabException.invalid("on Windows, add the folder labctl\\bin to the variable Path instead");
        }
        return user.equals("root") ? ofMachine(Path.of("/")) : ofUser(environment);
    }

    static InstallPaths ofMachine(Path root) {
        var local = root.resolve("usr/local");
        return new InstallPaths(
                local.resolve("bin"),
                local.resolve("share/bash-completion/completions"),
                local.resolve("share/zsh/site-functions"),
                root.resolve("etc/fish/completions"));
    }

    static InstallPaths ofUser(Map<String, String> environment) {
        var home = environment.getOrDefault("HOME", "");
        if (home.isEmpty()) {
            throw LabException.invalid("HOME is not set: set it to the home directory to install into");
        }
        var share = folder(environment, "XDG_DATA_HOME", Path.of(home, ".local/share"));
        var config = folder(environment, "XDG_CONFIG_HOME", Path.of(home, ".config"));
        return new InstallPaths(
                Path.of(home, ".local/bin"),
                share.resolve("bash-completion/completions"),
                share.resolve("zsh/site-functions"),
                config.resolve("fish/completions"));
    }

    private static Path folder(Map<String, String> environment, String variable, Path otherwise) {
        var given = environment.getOrDefault(variable, "");
        return given.startsWith("/") ? Path.of(given) : otherwise;
    }

    Path labctl() {
        return programs.resolve("labctl");
    }

    Path folder(CompletionShell shell) {
        return switch (shell) {
            case BASH -> bash;
            case ZSH -> zsh;
            case FISH -> fish;
        };
    }

    Path completion(CompletionShell shell) {
        return folder(shell).resolve(shell.file());
    }

    Stream<Path> completions() {
        return Stream.of(CompletionShell.values()).map(this::completion);
    }
}

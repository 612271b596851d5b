package turtlelab.labctl.install;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The steps that the user must still take for the shell to find the installed files. */
public record ShellSetupHints(InstallPaths paths, Map<String, String> environment) {

    private static final Path BASH_COMPLETION = Path.of("/usr/share/bash-completion/bash_completion");

    /** The commands to type, each below its reason; empty if nothing is needed. */
    public List<String> lines() {
        var shell = environment.getOrDefault("SHELL", "").replaceFirst(".*/", "");
        var lines = new ArrayList<String>();
        if (!isOnPath()) {
            lines.add(paths.programs() + " is not on the PATH yet. " + whenToType(shell));
            lines.add(
                    shell.equals("fish")
                            ? "  fish_add_path " + paths.programs()
                            : "  export PATH=\"%s:$PATH\"".formatted(paths.programs()));
        }
        if (shell.equals("zsh") && !paths.zsh().startsWith("/usr")) {
            lines.add("For completion put this into ~/.zshrc, before compinit:");
            lines.add("  fpath=(%s $fpath)".formatted(paths.zsh()));
        }
        if (shell.equals("bash") && !Files.exists(BASH_COMPLETION)) {
            lines.add("For completion install bash-completion, or put this into ~/.bashrc:");
            lines.add("  . " + paths.completion(CompletionShell.BASH));
        }
        return lines;
    }

    private boolean isOnPath() {
        return List.of(environment.getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .contains(paths.programs().toString());
    }

    private static String whenToType(String shell) {
        return switch (shell) {
            case "fish" -> "Type this once:";
            case "zsh" -> "Type this, and put it into ~/.zshrc:";
            case "bash" -> "Type this, and put it into ~/.bashrc:";
            default -> "Type this, and put it into ~/.profile:";
        };
    }
}

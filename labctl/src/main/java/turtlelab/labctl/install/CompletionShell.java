package turtlelab.labctl.install;

import java.util.Locale;

/** The shells that labctl has completion scripts for. */
public enum CompletionShell {
    BASH("labctl"),
    ZSH("_labctl"),
    FISH("labctl.fish");

    private final String file;

    CompletionShell(String file) {
        this.file = file;
    }

    /** The name under which this shell looks for labctl's completion. */
    String file() {
        return file;
    }

    /** This shell's completion script for the given command tree. */
    public String script(CommandTree labctl) {
        return switch (this) {
            case BASH -> PosixCompletion.bash(labctl);
            case ZSH -> PosixCompletion.zsh(labctl);
            case FISH -> FishCompletion.script(labctl);
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

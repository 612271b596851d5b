package turtlelab.system.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A rule that the manual's commands are in {@code console} blocks, which CI runs. It reports what
 * CI would skip: blocks marked as another shell, and prompts in other blocks.
 */
final class ConsoleBlockRule {

    private static final Pattern PAGE = Pattern.compile("README\\.md|docs/(?!.*decisions/).+\\.md");
    private static final Pattern FENCE = Pattern.compile("\\s*(`{3,}|~{3,})\\s*([^\\s`]*).*");
    private static final Set<String> SHELLS = Set.of("sh", "bash", "shell", "zsh", "shell-session", "sh-session");

    private ConsoleBlockRule() {}

    static List<RuleViolation> check(SourceFile source) {
        if (!PAGE.matcher(source.unixPath()).matches()) return List.of();
        var findings = new ArrayList<RuleViolation>();
        var fence = "";
        var language = "";
        var lines = source.lines();
        for (int i = 0; i < lines.size(); i++) {
            var line = lines.get(i);
            var fences = FENCE.matcher(line);
            if (fence.isEmpty() && fences.matches()) {
                fence = fences.group(1);
                language = fences.group(2);
                if (SHELLS.contains(language))
                    findings.add(source.violation(i + 1, language + ": nobody types it; console"));
            } else if (line.strip().equals(fence)) {
                fence = "";
            } else if (isHiddenPrompt(line, fence, language)) {
                findings.add(source.violation(i + 1, "a command, but its block is no console"));
            }
        }
        return findings;
    }

    private static boolean isHiddenPrompt(String line, String fence, String language) {
        return !fence.isEmpty() && !language.equals("console") && line.strip().startsWith("$ ");
    }
}

package turtlelab.common.host;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;

/** The processes of its own user that this process may trace, as Linux's security module Yama decides. */
public enum PtraceScope {
    ALL,
    /** Its descendants, and processes that have allowed it with {@code PR_SET_PTRACER}. This is Ubuntu's default. */
    RESTRICTED,
    NONE;

    private static final int CAP_SYS_PTRACE = 19;
    private static final String CAPABILITIES = "CapEff:";

    public static PtraceScope ofThisProcess() {
        long setting = ProcFields.number(ProcFs.root().resolve("sys/kernel/yama/ptrace_scope"), "")
                .orElse(0);
        return of(setting, readCapabilities());
    }

    /** The scope for a value of {@code kernel.yama.ptrace_scope} and a mask of effective capabilities. */
    static PtraceScope of(long setting, long capabilities) {
        boolean isPrivileged = (capabilities & (1L << CAP_SYS_PTRACE)) != 0;
        if (setting == 0 || (isPrivileged && setting <= 2)) {
            return ALL;
        }
        return setting == 1 ? RESTRICTED : NONE;
    }

    private static long readCapabilities() {
        try (var lines = Files.lines(ProcFs.ofSelf("status"), StandardCharsets.ISO_8859_1)) {
            return lines.filter(it -> it.startsWith(CAPABILITIES))
                    .mapToLong(it -> Long.parseUnsignedLong(
                            it.substring(CAPABILITIES.length()).strip(), 16))
                    .findFirst()
                    .orElse(0);
        } catch (IOException _) { // not Linux
            return 0;
        }
    }
}

package turtlelab.summary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildSummaryTest {
    private static final Instant START = Instant.parse("2026-01-02T03:04:05Z");

    @TempDir
    Path project;

    @Test
    void aSkippedTestIsNotCountedAsPassedAndHasItsReason() throws IOException {
        write("node/target/surefire-reports", START, "<testcase/><testcase><error/></testcase>");
        write("labctl/drivers/target/failsafe-reports", START, """
                <testcase/>
                <testcase><failure/></testcase>
                <testcase><skipped message="not installed: etcdctl"/></testcase>
                <testcase><skipped message="not installed: etcdctl"/></testcase>
                <testcase><skipped message="'cucumber.filter.tags=@a' did not match"/></testcase>
                <testcase><skipped>a.AbortedException: Assumption failed: needs root
                    at a.Test</skipped></testcase>
                """);

        assertThat(read().resultLines())
                .containsExactly(
                        "== unit tests: 1 passed, 1 failed, 0 skipped",
                        "== integration tests: 1 passed, 1 failed, 3 skipped",
                        "== Skipped: needs root (1)",
                        "== Skipped: not installed: etcdctl (2)");
    }

    @Test
    void aBuildWithOnlyTheReportsOfAnEarlierOneFails() throws IOException {
        write("node/target/surefire-reports", START.minusSeconds(1), "<testcase/>");

        assertThatThrownBy(read()::requireAnyTest).hasMessageContaining("no test ran");
    }

    @Test
    void aClassWithoutAReportOfThisBuildFails() throws IOException {
        write("node/target/failsafe-reports", START, "<testcase/>");

        read().requireClasses(List.of("a.QuotaIT"));
        assertThatThrownBy(() -> read().requireClasses(List.of("a.QuotaIT", "a.LeaseIt")))
                .hasMessageContaining("did not run: a.LeaseIt.");
    }

    @Test
    void aReportWithoutTestsDoesNotCount() throws IOException {
        write("node/target/failsafe-reports", START, "");

        assertThatThrownBy(() -> read().requireClasses(List.of("a.QuotaIT"))).hasMessageContaining("a.QuotaIT");
    }

    @Test
    void aNamedTestThatDidNotRunFails() throws IOException {
        write("node/target/failsafe-reports", START, "<testcase name='fills(Path)[1]'/>");

        read().requireNamed(TestName.parseList("Quota*#fills"));
        assertThatThrownBy(() -> read().requireNamed(TestName.parseList("QuotaIT#fills+drains")))
                .hasMessageContaining("no test of QuotaIT#drains ran");
    }

    private BuildSummary read() throws IOException {
        return new BuildSummary(
                TestReport.readAll(List.of(project.resolve("node"), project.resolve("labctl/drivers")), START));
    }

    private void write(String folder, Instant time, String tests) throws IOException {
        var report = Files.createDirectories(project.resolve(folder)).resolve("TEST-a.QuotaIT.xml");
        Files.writeString(report, "<testsuite time='1.5'>" + tests + "</testsuite>");
        Files.setLastModifiedTime(report, FileTime.from(time));
    }
}

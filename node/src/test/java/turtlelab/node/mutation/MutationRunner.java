package turtlelab.node.mutation;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary.Failure;

/** A runner of a detecting test against a possibly mutated node. */
final class MutationRunner {
    private MutationRunner() {}

    /**
     * Returns the test's failures; empty if it passes.
     *
     * @param folder the mutated classes
     */
    static List<Throwable> run(MutationDetector detector, Path folder) throws ClassNotFoundException {
        var request = LauncherDiscoveryRequestBuilder.request()
                .selectors(select(detector, folder))
                .configurationParameter("junit.jupiter.execution.parallel.enabled", "false")
                .build();
        var heard = new SummaryGeneratingListener();
        LauncherFactory.create().execute(request, heard);
        var summary = heard.getSummary();
        if (summary.getTestsStartedCount() == 0) {
            throw new AssertionError("nothing in " + detector.method() + " was run");
        }
        return summary.getFailures().stream().map(Failure::getException).toList();
    }

    private static DiscoverySelector select(MutationDetector detector, Path folder) throws ClassNotFoundException {
        var node = new MutantClassLoader(folder, Thread.currentThread().getContextClassLoader());
        var names = detector.method().split("#", 2);
        var test = node.loadClass(MutantClassLoader.PACKAGE + names[0]);
        return Stream.of(test.getDeclaredMethods())
                .filter(method -> method.getName().equals(names[1]))
                .findFirst()
                .map(method -> DiscoverySelectors.selectMethod(test, method))
                .orElseThrow(() -> new AssertionError("there is no test " + detector.method()));
    }
}

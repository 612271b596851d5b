package turtlelab.features.runner;

import io.cucumber.core.backend.DefaultObjectFactory;
import io.cucumber.core.options.CommandlineOptionsParser;
import io.cucumber.plugin.Plugin;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import turtlelab.features.steps.ScenarioHooks;
import turtlelab.features.steps.StepTracker;
import turtlelab.labctl.scenario.TestPlan;

/** A launcher of Cucumber on the selected features, with the step library and the user's jars. */
final class CucumberLauncher implements Closeable {
    private static final List<String> SHIPPED = List.of(
            "classpath:features/lab/health.feature",
            "classpath:features/membership/member_add.feature",
            "classpath:features/faults/failure.feature");

    private final TestPlan.Selection selection;
    private final URLClassLoader classes;

    CucumberLauncher(TestPlan.Selection selection) throws IOException {
        this.selection = selection;
        var jars = new ArrayList<URL>();
        for (var jar : selection.jars()) {
            jars.add(jar.toUri().toURL());
        }
        classes = new URLClassLoader(jars.toArray(URL[]::new), getClass().getClassLoader());
        classes.setDefaultAssertionStatus(true);
    }

    /** Matches the steps without running them. */
    void dryRun(Plugin listener) {
        run(List.of("--dry-run", "--object-factory", DefaultObjectFactory.class.getName()), listener);
    }

    /** Runs on this thread. Cucumber's failures are thrown, those of scenarios are events. */
    void run(List<String> options, Plugin listener) {
        var args = new ArrayList<>(options);
        args.addAll(List.of("--glue", ScenarioHooks.class.getPackageName()));
        selection.glue().forEach(it -> args.addAll(List.of("--glue", it)));
        if (!selection.tags().isEmpty()) {
            args.addAll(List.of("--tags", selection.tags()));
        } else if (selection.features().isEmpty()) {
            args.addAll(List.of("--tags", "not @thorough"));
        }
        if (!selection.name().isEmpty()) {
            args.addAll(List.of("--name", selection.name()));
        }
        args.addAll(selection.features().isEmpty() ? SHIPPED : selection.features());
        var parser = new CommandlineOptionsParser(OutputStream.nullOutputStream());
        io.cucumber.core.runtime.Runtime.builder()
                .withRuntimeOptions(parser.parse(args.toArray(String[]::new)).build())
                .withClassLoader(() -> classes)
                .withAdditionalPlugins(listener, new StepTracker())
                .build()
                .run();
    }

    @Override
    public void close() throws IOException {
        classes.close();
    }
}

package turtlelab.labctl.cli.kube;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.common.base.Json;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.lab.kube.KubeControlPlane;
import turtlelab.labctl.provider.ClientVariables;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl kube env}. */
@Command(
        name = "env",
        header = "Print the variables that point kubectl at the lab.",
        description = "For a shell: eval \"$(labctl kube env)\"",
        footer = {"%nExamples:", "  labctl kube env", "  labctl kube env --json"})
final class KubeEnvCommand implements Callable<Integer> {
    @Mixin
    private final LabOptions options = new LabOptions();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        var kube = new KubeControlPlane(options.existing());
        if (!kube.exists()) {
            throw OptionValues.invalid("this lab has no kube-apiserver: run `labctl kube up`");
        }
        var out = options.session().streams().out();
        if (json) {
            out.println(Json.write(kube.environment()));
        } else {
            kube.environment().forEach((name, value) -> out.println(ClientVariables.export(name, value)));
            var session = options.session();
            session.context()
                    .programLocator()
                    .onPath("kubectl")
                    .flatMap(it -> ClientVariables.pathWith(it, session.environment()))
                    .ifPresent(it -> out.println(ClientVariables.export("PATH", it)));
        }
        return ExitCodes.OK;
    }
}

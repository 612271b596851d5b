package turtlelab.classroom.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A gRPC method that only one v3 command stands for, so that a request of any client can be named as that command.
 *
 * @param verb the command's words, such as {@code lease grant}
 * @param method such as {@code LeaseGrant}
 */
public record RequestType(String verb, String method, CommandEffect effect) {
    private static final String V3 = "v3 ";

    /** In the order of the allow list. */
    public static final List<RequestType> ALL = list();

    private static List<RequestType> list() {
        var types = new ArrayList<RequestType>();
        CommandRule.ALL.forEach((name, rule) -> {
            var effect = rule.effect();
            if (name.startsWith(V3) && effect.methods().size() == 1) {
                types.add(new RequestType(
                        name.substring(V3.length()), effect.methods().getFirst(), effect.usual()));
            }
        });
        return List.copyOf(types);
    }

    /** The verbs of all types. */
    public static List<String> listVerbs() {
        return ALL.stream().map(RequestType::verb).toList();
    }

    /** The gRPC method of this command; empty if it has none of its own. */
    public static Optional<String> methodOf(String verb) {
        return ALL.stream()
                .filter(it -> it.verb.equals(verb))
                .map(RequestType::method)
                .findFirst();
    }
}

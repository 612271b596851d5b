package turtlelab.features.runner;

import io.cucumber.core.backend.CucumberBackendException;
import io.cucumber.core.backend.CucumberInvocationTargetException;
import io.cucumber.core.backend.Lookup;
import io.cucumber.core.backend.ParameterInfo;
import io.cucumber.core.backend.StepDefinition;
import io.cucumber.core.backend.TypeResolver;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** The definition of another spelling of a step, which calls that step's method. */
record RespeltStep(StepSpellings.Spelling spelling, Method method, Lookup lookup) implements StepDefinition {
    private record Parameter(Type type) implements ParameterInfo {
        @Override
        public Type getType() {
            return type;
        }

        @Override
        public boolean isTransposed() {
            return false;
        }

        @Override
        public TypeResolver getTypeResolver() {
            return () -> type;
        }
    }

    @Override
    public String getPattern() {
        return spelling.pattern();
    }

    @Override
    public List<ParameterInfo> parameterInfos() {
        var parameters = new ArrayList<ParameterInfo>();
        Stream.of(method.getGenericParameterTypes()).map(Parameter::new).forEach(parameters::add);
        Collections.rotate(parameters, spelling.isTimeLast() ? -1 : 0);
        return parameters;
    }

    @Override
    public void execute(Object[] args) {
        var ordered = new ArrayList<>(Arrays.asList(args));
        Collections.rotate(ordered, spelling.isTimeLast() ? 1 : 0);
        try {
            method.invoke(lookup.getInstance(method.getDeclaringClass()), ordered.toArray());
        } catch (InvocationTargetException e) {
            throw new CucumberInvocationTargetException(this, e);
        } catch (IllegalAccessException e) {
            throw new CucumberBackendException("cannot call " + method, e);
        }
    }

    @Override
    public boolean isDefinedAt(StackTraceElement frame) {
        return frame.getClassName().equals(method.getDeclaringClass().getName())
                && frame.getMethodName().equals(method.getName());
    }

    @Override
    public String getLocation() {
        return method.getDeclaringClass().getName() + "." + method.getName() + "()";
    }
}

package turtlelab.features.lab;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

/** The warnings of one scenario, each with the location of its step. Only the scenario's thread changes it. */
public final class ScenarioWarnings {
    private final Set<String> warnings = new LinkedHashSet<>();
    private final AtomicInteger stepNumber = new AtomicInteger();
    private final NavigableMap<Duration, String> locations = new TreeMap<>();
    private String location = "";
    private boolean hadRandomFaults;

    /** Notes a step of random faults, which is expected to disturb every process. */
    public void noteRandomFaults() {
        hadRandomFaults = true;
    }

    public boolean hadRandomFaults() {
        return hadRandomFaults;
    }

    /** Notes that the step at this {@code FILE:LINE} begins at this time of the timeline. */
    public void beginStep(String stepLocation, Duration at) {
        locations.put(at, stepLocation);
        location = stepLocation;
        stepNumber.incrementAndGet();
    }

    /** The location of the current step. */
    public String location() {
        return location;
    }

    /** The position of the current step in its scenario, from 1. */
    public int stepNumber() {
        return stepNumber.get();
    }

    /** Adds a warning about the current step. */
    public void add(String text) {
        add(location, text);
    }

    /** Adds a warning about an earlier step. */
    public void add(String stepLocation, String text) {
        warnings.add(stepLocation + ": " + text);
    }

    /** Adds a warning about the step that ran at this time. */
    public void addAt(Duration time, String text) {
        var step = locations.floorEntry(time);
        add(step == null ? location : step.getValue(), text);
    }

    public List<String> all() {
        return List.copyOf(warnings);
    }
}

package turtlelab.features.runner;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NearestStepsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a 3-node etcd cluster | a healthy lab of {int} turtle(s)",
                "the key \"k\" has the value \"v\" | {client} reads {string} = {string}",
                "there are no keys with prefix \"jobs/\" | there is/are {count} key(s) under {string}",
                "I kill the leader | the leader is killed",
                "the cluster should be healthy within 20 seconds | within {limit} the lab is healthy",
                "a new leader should be elected within 10 seconds | within {limit} the others agree on a new leader",
                "second prints \"leading\" within 15 seconds | within {limit} the process {process} prints {string}",
                "I add 200ms of latency to all nodes | the fault {string} is injected"
            })
    void aNaturalWordingLeadsToItsStep(String written, String pattern) {
        assertThat(new NearestSteps(StepCatalog.steps()).to(written)).contains(pattern);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "the process app never printed \"ERROR\" | has not printed | prints",
                "the key \"k\" does not exist | reads no | exists",
                "the key \"k\" doesn't exist | reads no | exists",
                "the process app has printed \"up\" | prints | not print",
                "the process app is disconnected | is cut off | reconnected"
            })
    void theOppositeStepIsNotSuggested(String written, String meant, String opposite) {
        assertThat(new NearestSteps(StepCatalog.steps()).to(written))
                .anyMatch(it -> it.contains(meant))
                .noneMatch(it -> it.contains(opposite));
    }
}

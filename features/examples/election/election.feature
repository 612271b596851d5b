# Run it in the folder of one scheduler: `cd fixed && labctl test --strict --fail-on-warning ../election.feature`.
Feature: A scheduler that elects its leader

  Scenario: The leader loses its connection
    Given a healthy cluster of 3 nodes
    And I start "./scheduler" as first
    And the process first prints "leading" within 10 seconds
    And I start "./scheduler" as second
    When the process first is cut off from the cluster
    Then the process second prints "leading" within 20 seconds
    And no two of the processes first and second were ever between "leading" and "stepped down"
    And the process first printed "stepped down" before the process second printed "leading"
    When the process first is reconnected
    Then exactly one of the processes first and second last printed "leading" rather than "stepped down" for 3 seconds

# Run it in the folder of one scheduler: `cd fixed && labctl test --strict ../election.feature`.
Feature: A scheduler that elects its leader

  Scenario: The leader loses its connection
    Given a healthy cluster of 3 nodes
    And I start "./scheduler" as first
    And the process first prints "leading" within 10 seconds
    And I start "./scheduler" as second
    When the process first is cut off from the cluster
    Then the process second prints "leading" within 20 seconds
    And the process first prints "stepped down" within 5 seconds
    And every node is healthy

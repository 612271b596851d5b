# Run it in the folder of one scheduler: `cd late && labctl test --strict --fail-on-warning --repeat 10 ../search.feature`.
Feature: A scheduler under random faults

  Scenario: Never two leaders
    Given a healthy cluster of 3 nodes
    And I start "./scheduler" as first
    And I start "./scheduler" as second
    When random faults including client outages are injected for 30 seconds
    Then no two of the processes first and second were ever between "leading" and "stepped down"
    And exactly one of the processes first and second last printed "leading" rather than "stepped down" within 20 seconds

Feature: Faults on one process's connections

  Scenario: Each direction, one member, a delay and a reset
    Given a healthy cluster of 3 nodes
    And the initial keys:
      | k | one |
    And I start "etcdctl watch --rev 1 k" as app
    And the process app prints "one" within 30 seconds
    When the process app cannot receive from the cluster
    And Ada puts "k" = "two"
    Then for 1 second the process app does not print "two"
    And every node is healthy
    When the process app is reconnected
    Then the process app prints "two" since the last fault within 20 seconds
    When the process app cannot send to the cluster
    And Ada puts "k" = "three"
    Then the process app prints "three" within 20 seconds
    When the process app is reconnected
    And the process app is delayed by 5 seconds
    And Ada puts "k" = "four"
    Then the process app has not printed "four"
    And the process app prints "four" within 20 seconds
    When the process app is reconnected
    And the process app is cut off from turtle1
    And the connections of the process app are reset
    And the process app is throttled to 100000 bytes per second
    And Ada puts "k" = "five"
    Then the process app prints "five" within 60 seconds

# Replace the etcdctl command by your application. It finds the cluster in ETCDCTL_ENDPOINTS.
# Run it with `labctl test --strict --fail-on-warning starter.feature`. `labctl test --steps` lists all steps.
Feature: My application under faults

  Background:
    Given a healthy cluster of 3 nodes
    And the initial keys:
      | config/colour | red |
    And I start "etcdctl watch --rev 1 config/colour" as app
    And the process app prints "red" within 20 seconds

  Scenario: It sees a change after the leader has crashed
    When the leader is killed
    And admin puts "config/colour" = "green"
    Then the process app prints "green" within 30 seconds

  Scenario: It catches up after losing its connection
    When the process app is cut off from the cluster
    And admin puts "config/colour" = "blue"
    Then for 2 seconds the process app does not print "blue"
    When the process app is reconnected
    Then the process app prints "blue" within 30 seconds

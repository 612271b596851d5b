Feature: My service's store
  Scenario: A follower restarts
    Given a healthy lab of 3 turtles
    And a background workload is running
    When billing puts "plan" = "gold"
    And a follower is killed
    Then billing reads "plan" = "gold"
    When the lab is healed
    And turtle2 is restarted
    And I run "etcdctl get plan"
    Then the command succeeds
    And its output contains "gold"
    And the history is linearizable

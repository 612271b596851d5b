Feature: Steps that no other feature uses

  Scenario: Commands and a background process
    Given a healthy lab of 1 turtle
    When I run:
      """
      echo "$LAB_NODES"
      exit 3
      """
    Then the command exits with 3
    And the command fails
    And its output contains "turtle1"
    And its output does not contain "turtle2"
    When I start "trap 'echo bye; exit 4' TERM; echo ready; while sleep 0.1; do :; done" as service
    Then within 10 seconds the process service prints "ready"
    And the process service has not printed "bye"
    When the process service is paused
    And the process service is resumed
    Then the process service is running
    When the process service is stopped
    Then within 10 seconds the process service exits with 4
    When the process service is restarted
    Then within 10 seconds the process service prints "ready"
    When the process service is killed
    Then within 10 seconds the process service exits with 137

  Scenario: A node is stopped, paused and removed
    Given a healthy lab
    And Ada has put "session" = "open" under a lease of 600 seconds
    When turtle3 is stopped
    Then within 10 seconds turtle3 has exited
    When turtle3 is restarted
    And turtle3 is paused
    And turtle3 is resumed
    Then within 10 seconds Ada reads "session" = "open"
    When Ada revokes the lease
    Then within 10 seconds Ada reads no "session"
    When the member turtle3 is removed
    Then the cluster has 2 voting members
    And within 10 seconds every turtle is healthy

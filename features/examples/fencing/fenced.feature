Feature: Deposits under a lock with a fencing token
  This feature passes: the stale write is rejected, and the deposit is repeated.

  Scenario: The lock holder pauses for longer than its lease
    Given a healthy lab of 3 turtles
    And bank has put "balance" = "100"
    When I start '"$FEATURE_DIR"/deposit-fenced 10 3' as slow
    Then within 30 seconds the process slow prints "read 100"
    When the process slow is paused
    And I run '"$FEATURE_DIR"/deposit-fenced 50'
    Then the command succeeds
    When the process slow is resumed
    Then within 30 seconds the process slow prints "deposited 10"
    And within 30 seconds the process slow exits with 0
    And bank reads "balance" = "160"

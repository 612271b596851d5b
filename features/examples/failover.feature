Feature: Failover
  Scenario: A write survives the loss of the leader
    Given a healthy cluster of 3 nodes
    And billing has put "plan" = "gold"
    When the leader is killed
    Then within 10 seconds billing reads "plan" = "gold"

@core @essential
Feature: Node failures
  Acknowledged writes survive crashes, and linearizable reads are never stale.

  Rule: Acknowledged writes survive the loss of the leader

    Scenario: The leader is killed
      Given a healthy lab of 3 turtles
      And Ada has put 50 keys
      When the leader is killed
      Then within 10 seconds the others agree on a new leader
      When the lab is healed
      Then within 10 seconds everything that Ada put is readable at every turtle

  Rule: A paused leader serves no stale read when it resumes

    @needs-pause
    Scenario: The paused leader receives a read and resumes
      Given a healthy lab of 3 turtles
      And Ada has put "colour" = "red"
      When the leader is paused
      Then within 10 seconds the others agree on a new leader
      And within 10 seconds a put of "colour" = "blue" by Ada is acknowledged
      When Bob reads "colour" at the paused leader, which then resumes
      Then the read of Bob did not return "red"

  Rule: A minority cannot acknowledge writes

    Scenario: One turtle of three is left
      Given a healthy lab of 3 turtles
      And Ada has put "colour" = "red"
      When turtle1 and turtle2 are killed
      And Ada tries to put "shape" = "round" at turtle3
      Then "shape" was not acknowledged to Ada
      And a serializable read by Ada at turtle3 returns "colour" = "red"

  Rule: Acknowledged writes survive a crash of all nodes

    Scenario: All turtles are killed at once and start again
      Given a healthy lab of 3 turtles
      And Ada has put 50 keys
      When every turtle is killed
      And the lab is healed
      Then within 10 seconds everything that Ada put is readable at every turtle

  Rule: A member that lost its disk must rejoin as a new member

    Scenario: A wiped turtle joins again as a new member
      Given a healthy lab of 3 turtles
      And Ada has put 50 keys
      And turtle3 has lost its disk
      When turtle3 is started with its old settings
      Then within 10 seconds turtle3 has exited
      And its log contains "has already been bootstrapped"
      When turtle3 is removed, added again and started as a new member
      Then within 20 seconds every turtle is healthy
      And within 10 seconds everything that Ada put is readable at turtle3

    Scenario: labctl replace takes those steps by itself
      Given a healthy lab of 3 turtles
      And Ada has put 50 keys
      And turtle3 has lost its disk
      When labctl replaces turtle3
      Then the cluster has 3 voting members
      And within 10 seconds everything that Ada put is readable at turtle3

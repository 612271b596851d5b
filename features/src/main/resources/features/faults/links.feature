Feature: Network partitions
  Only the side with a quorum accepts writes, so there is no split brain.

  Rule: The majority stays available, and the minority rejects writes

    Scenario: One turtle is partitioned from two
      Given a healthy lab of 3 turtles
      And Ada has put "tide" = "low"
      And within 10 seconds Ada reads "tide" = "low" at turtle3
      When the fault "partition turtle3 | turtle1,turtle2" is injected
      Then within 15 seconds a put of "tide" = "high" by Ada is acknowledged
      When Ada tries to put "wind" = "west" at turtle3
      Then "wind" was not acknowledged to Ada
      And a serializable read by Ada at turtle3 returns "tide" = "low"
      When the lab is healed
      Then within 10 seconds Ada reads "tide" = "high" at turtle3

  Rule: A leader that receives no messages steps down

    Scenario: The link to the leader works one way only
      Given a healthy lab of 3 turtles
      And Ada has put 10 keys
      When the fault "isolate leader --one-way in" is injected
      Then within 10 seconds the old leader has stepped down
      And within 20 seconds a put of "tide" = "turning" by Ada is acknowledged
      When the lab is healed
      Then within 10 seconds everything that Ada put is readable at every turtle

Feature: Broken links stop a minority, and nobody else
  Turtles that run, but cannot hear each other, must not both believe that they are the cluster.

  Rule: The majority goes on, and the minority refuses

    Scenario: One turtle is parted from two
      Given a healthy lab of 3 turtles
      And Ada has put "tide" = "low"
      And within 10 seconds Ada reads "tide" = "low" at turtle3
      When the fault "partition turtle3 | turtle1,turtle2" is injected
      Then within 15 seconds a put of "tide" = "high" by Ada is acknowledged
      When Ada tries to put "wind" = "west" at turtle3
      Then "wind" was not acknowledged to Ada
      And Ada still reads what turtle3 has stored of "tide": "low"
      When the lab is healed
      Then within 10 seconds Ada reads "tide" = "high" at turtle3

  Rule: A leader that hears nobody makes room

    Scenario: The link to the leader works one way only
      Given a healthy lab of 3 turtles
      And Ada has put 10 keys
      When the fault "isolate leader --one-way in" is injected
      Then within 10 seconds the old leader has stepped down
      And within 20 seconds a put of "tide" = "turning" by Ada is acknowledged
      When the lab is healed
      Then within 10 seconds everything that Ada put is readable at every turtle

Feature: Backup and restore
  A restored cluster has the data of its snapshot, and nothing that was written later.

  Rule: A restore goes back to the snapshot

    Scenario: Keys change after the snapshot
      Given a healthy lab of 3 turtles
      And Ada has put 10 keys
      And Bob has put "plan" = "silver"
      And Bob has put "trial" = "yes"
      When a snapshot is saved
      And Bob puts "plan" = "gold"
      And Bob deletes "trial"
      And the lab is restored from the snapshot
      Then Bob reads "plan" = "silver"
      And Bob reads "trial" = "yes"
      And within 10 seconds everything that Ada put is readable at every turtle

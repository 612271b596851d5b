Feature: Disk and clock faults
  A fault on one node does not affect the others. Clock faults need turtled, and etcd's disk faults need strace.

  Rule: The majority does not wait for a slow disk

    Scenario: A follower's disk takes seconds for each sync
      Given a healthy lab of 3 turtles
      When the fault "disk-slow follower 5s" is injected
      Then within 10 seconds a put of "pace" = "brisk" by Ada is acknowledged
      When the lab is healed
      Then within 15 seconds everything that Ada put is readable at every turtle

  Rule: A turtle that cannot write stops, and loses nothing

    Scenario: A disk is full
      Given a healthy lab of 3 turtles
      And Ada has put 10 keys
      When the fault "disk-full turtle3" is injected
      Then within 15 seconds a put of "room" = "none" by Ada is acknowledged
      And within 10 seconds turtle3 has exited
      And its log contains "space left on device"
      When the lab is healed
      Then within 10 seconds everything that Ada put is readable at every turtle

  Rule: Leases do not depend on the wall clock

    @only-turtled
    Scenario: All clocks jump by an hour
      Given a healthy lab of 3 turtles
      And Ada has put "hour/1" and "hour/2" under a lease of 600 seconds
      When the fault "clock-strobe all +1h --every 500ms" is injected
      Then for 4 seconds "hour/1" and "hour/2" exist

  Rule: The cluster survives the loss of one node's data

    Scenario: The leader's data are wiped
      Given a healthy lab of 3 turtles
      And Ada has put 10 keys
      When the fault "wipe leader" is injected
      Then within 10 seconds the others agree on a new leader
      When the lab is healed
      Then within 10 seconds everything that Ada put is readable at every turtle

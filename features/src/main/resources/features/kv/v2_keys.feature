Feature: Keys of the v2 API
  v2 keys form a directory tree. They can have a TTL, and can be watched.

  Rule: A key with a TTL expires

    Scenario: Nobody refreshes it
      Given a healthy lab of 3 turtles
      And Ada sets the v2 key "/session" = "here" for 1 second at turtle1
      Then within 10 seconds Bob finds no v2 key "/session" at turtle2

  Rule: A watch misses no change

    Scenario: The change comes while Bob watches at another turtle
      Given a healthy lab of 3 turtles
      And Ada sets the v2 key "/door" = "shut" at turtle1
      When Bob watches the v2 key "/door" at turtle2
      And Ada sets the v2 key "/door" = "open" at turtle1
      Then within 10 seconds the v2 watch of Bob returns "open"

    Scenario: The change came before the watch began
      Given a healthy lab of 3 turtles
      And Ada sets the v2 key "/window" = "shut" at turtle1
      And Ada sets the v2 key "/window" = "open" at turtle1
      When Bob asks turtle3 for the last change of the v2 key "/window"
      Then within 10 seconds the v2 watch of Bob returns "open"

  Rule: Of two swaps from the same value, one succeeds

    Scenario: Two clients swap one key
      Given a healthy lab of 3 turtles
      And Ada sets the v2 key "/office" = "vacant" at turtle1
      When Ada swaps "vacant" for "Ada" in the v2 key "/office" at turtle2
      And Bob swaps "vacant" for "Bob" in the v2 key "/office" at turtle3
      Then the v2 response to Ada is "done"
      And the v2 response to Bob is "Compare failed"

  Rule: In-order keys keep their order

    Scenario: Two clients append to one queue
      Given a healthy lab of 3 turtles
      When Ada adds "first" to the v2 directory "/queue" at turtle1
      And Bob adds "second" to the v2 directory "/queue" at turtle2
      And Ada adds "third" to the v2 directory "/queue" at turtle3
      Then Bob lists "first, second, third" in the v2 directory "/queue" at turtle1

  Rule: Only a recursive delete removes a directory with contents

    Scenario: It is not empty
      Given a healthy lab of 3 turtles
      And Ada sets the v2 key "/house/kitchen/table" = "wood" at turtle1
      When Ada removes the v2 directory "/house" at turtle2
      Then the v2 response to Ada is "Directory not empty"
      When Ada removes the v2 directory "/house" recursively at turtle3
      Then the v2 response to Ada is "done"
      And within 10 seconds Bob finds no v2 key "/house/kitchen/table" at turtle1

/** A sample test with the JUnit extension and jetcd. */
package org.example;

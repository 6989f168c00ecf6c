/** The work that each integration with a framework has to do alike. The application for Quarkus compiles it too. */
package io.nemcon.frameworks.contract;

package io.heliograph.demo.fleet;

/**
 * A database or a cache, with one server in each environment.
 *
 * @param system the value of {@code db.system.name}
 */
public record Database(String name, String system, double medianNanos) {
  public String host(Environment environment) {
    return name + (environment == Environment.PRODUCTION ? ".prod.internal" : ".staging.internal");
  }
}

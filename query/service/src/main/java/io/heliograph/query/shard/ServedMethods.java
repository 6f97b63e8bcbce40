package io.heliograph.query.shard;

import com.google.common.collect.Maps;
import io.heliograph.query.shard.transport.ShardProtocol;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The names under which a server serves its methods. Shards are upgraded first, so they serve the
 * front servers of two releases.
 *
 * <p>Example: this release has changed the result of "usage.tenant". Its front servers call
 * "2:usage.tenant". Those of the previous release call "usage.tenant", and get the method that is
 * marked with {@link ShardCall#forPreviousRelease}. A method that has not changed serves both.
 */
public final class ServedMethods {

  /** Starts the name of a method that only the previous release calls. It is not sent. */
  static final String PREVIOUS = "previous:";

  /** The starts of the names that the previous release's front servers call. */
  private static final List<String> PREVIOUS_VERSIONS = List.of("", "scoped:");

  private ServedMethods() {}

  /**
   * The methods by the names that callers send.
   *
   * @throws IllegalArgumentException if two methods have the same name
   */
  public static Map<String, ShardMethod> byName(List<ShardMethod> methods) {
    Map<String, ShardMethod> served = new HashMap<>();
    Maps.uniqueIndex(methods, method -> method.signature().name())
        .forEach((name, method) -> {
          if (name.startsWith(PREVIOUS)) {
            String plain = name.substring(PREVIOUS.length());
            PREVIOUS_VERSIONS.forEach(version -> served.put(version + plain, method));
          } else {
            served.put(ShardProtocol.VERSION + name, method);
            PREVIOUS_VERSIONS.forEach(version -> served.putIfAbsent(version + name, method));
            // Shard servers send no version.
            served.putIfAbsent(name, method);
          }
        });
    return served;
  }
}

package io.heliograph.demo.fleet;

import java.util.List;
import java.util.Locale;

/** A Kubernetes node. */
public record Node(String name, String zone) {
  public static final int CORES = 32;
  static final List<String> ZONES = List.of("eu-west-1a", "eu-west-1b", "eu-west-1c");

  static Node numbered(int number) {
    return new Node(
        String.format(Locale.ROOT, "node-%03d", number), ZONES.get(number % ZONES.size()));
  }
}

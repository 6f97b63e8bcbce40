package io.heliograph.cli.query;

import io.heliograph.api.v1.GraphNode;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The types of dependencies, as users and the UI's paths name them. */
public enum DependencyType {
  DATABASE(GraphNode.Type.TYPE_DATABASE),
  QUEUE(GraphNode.Type.TYPE_MESSAGING),
  EXTERNAL(GraphNode.Type.TYPE_EXTERNAL);

  private final GraphNode.Type node;

  DependencyType(GraphNode.Type node) {
    this.node = node;
  }

  /** Empty for a service. */
  public static Optional<DependencyType> of(GraphNode.Type node) {
    return Arrays.stream(values()).filter(type -> type.node == node).findFirst();
  }

  public GraphNode.Type node() {
    return node;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}

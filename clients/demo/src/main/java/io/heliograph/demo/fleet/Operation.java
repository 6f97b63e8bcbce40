package io.heliograph.demo.fleet;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** An endpoint of a service, or a topic that it consumes. Immutable once its fleet is built. */
public final class Operation implements Target {
  private final Service service;
  private final String route;
  private final String name;

  /** The median duration without the calls. */
  final double selfNanos;

  final List<Call> calls = new ArrayList<>();
  double requestsPerSecond;

  Operation(Service service, String verb, String noun, double selfNanos) {
    this.service = service;
    this.selfNanos = selfNanos;
    this.route =
        switch (service.protocol()) {
          case HTTP ->
              String.join("/", "", service.namespace(), noun, verb).toLowerCase(Locale.ROOT);
          case GRPC -> service.packageName() + "/" + verb + noun;
          case KAFKA -> String.join(".", service.namespace(), noun, verb).toLowerCase(Locale.ROOT);
        };
    this.name =
        switch (service.protocol()) {
          case HTTP -> "POST " + route;
          case GRPC -> route;
          case KAFKA -> "process " + route;
        };
  }

  public Service service() {
    return service;
  }

  /** The HTTP route, the gRPC method or the Kafka topic. */
  public String route() {
    return route;
  }

  /** The name of its server or consumer spans. */
  public String name() {
    return name;
  }

  @Override
  public String callName() {
    return switch (service.protocol()) {
      case HTTP -> "POST";
      case GRPC -> route;
      case KAFKA -> "send " + route;
    };
  }

  @Override
  public String toString() {
    return service + " " + name;
  }
}

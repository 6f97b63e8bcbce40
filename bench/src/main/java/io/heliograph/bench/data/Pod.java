package io.heliograph.bench.data;

import io.heliograph.demo.simulation.RandomValues;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.resource.v1.Resource;
import java.util.ArrayList;
import java.util.List;

/**
 * A service instance, which sends its own export requests. Immutable.
 *
 * @param service the service name
 * @param resource the resource, with attributes from the SDK and Kubernetes
 * @param scope the instrumentation scope
 */
record Pod(String service, Resource resource, InstrumentationScope scope) {

  private static final List<String> SERVICES =
      List.of(
          "fix-gateway",
          "order-router",
          "risk-check",
          "matching-engine",
          "market-data",
          "ledger",
          "settlement",
          "notification",
          "pricing",
          "positions",
          "margin",
          "compliance",
          "reference-data",
          "authentication",
          "sessions",
          "audit",
          "reports",
          "statements",
          "treasury",
          "collateral",
          "clearing",
          "quotes",
          "web-frontend",
          "mobile-api");
  private static final List<String> LANGUAGES = List.of("java", "go", "nodejs", "python");
  private static final int PODS_PER_SERVICE = 8;

  /** Returns all pods, ordered by service. */
  static List<Pod> fleet(RandomValues random) {
    List<Pod> pods = new ArrayList<>();
    for (int service = 0; service < SERVICES.size(); service++) {
      for (int instance = 0; instance < PODS_PER_SERVICE; instance++) {
        pods.add(of(SERVICES.get(service), LANGUAGES.get(service % LANGUAGES.size()), random));
      }
    }
    return List.copyOf(pods);
  }

  private static Pod of(String service, String language, RandomValues random) {
    String pod = service + "-" + random.hex(9) + "-" + random.hex(5);
    String node = "node-" + random.below(40);
    Resource resource =
        Resource.newBuilder()
            .addAttributes(Attributes.of("service.name", service))
            .addAttributes(Attributes.of("service.namespace", "trading"))
            .addAttributes(Attributes.of("service.version", "4." + random.below(3) + ".1"))
            .addAttributes(Attributes.of("service.instance.id", random.hex(16) + random.hex(16)))
            .addAttributes(Attributes.of("deployment.environment.name", "production"))
            .addAttributes(Attributes.of("telemetry.sdk.name", "opentelemetry"))
            .addAttributes(Attributes.of("telemetry.sdk.language", language))
            .addAttributes(Attributes.of("telemetry.sdk.version", "1.68.0"))
            .addAttributes(Attributes.of("host.name", node))
            .addAttributes(Attributes.of("host.arch", "amd64"))
            .addAttributes(Attributes.of("os.type", "linux"))
            .addAttributes(Attributes.of("process.pid", 1 + random.below(30_000)))
            .addAttributes(Attributes.of("process.runtime.name", language))
            .addAttributes(Attributes.of("container.id", random.hex(16) + random.hex(16)))
            .addAttributes(Attributes.of("k8s.cluster.name", "ld4-a"))
            .addAttributes(Attributes.of("k8s.namespace.name", "trading"))
            .addAttributes(Attributes.of("k8s.deployment.name", service))
            .addAttributes(Attributes.of("k8s.pod.name", pod))
            .addAttributes(Attributes.of("k8s.pod.uid", random.hex(16) + random.hex(16)))
            .addAttributes(Attributes.of("k8s.node.name", node))
            .addAttributes(Attributes.of("cloud.region", "eu-west-2"))
            .build();
    InstrumentationScope scope =
        InstrumentationScope.newBuilder()
            .setName("io.opentelemetry." + language + ".http")
            .setVersion("2.31.1")
            .build();
    return new Pod(service, resource, scope);
  }
}

package io.heliograph.gateway.zipkin;

import java.util.List;
import java.util.random.RandomGenerator;
import zipkin2.Endpoint;
import zipkin2.Span;

/** Makes spans as Zipkin's clients may send them, seldom two alike. Confined to one thread. */
final class RandomZipkinSpans {

  /** Some of these keys mean something in OTLP. */
  private static final List<String> TAG_KEYS =
      List.of(
          "http.method",
          "error",
          "otel.status_code",
          "otel.scope.name",
          "otel.scope.version",
          "otel.library.name",
          "peer.service",
          "server.address",
          "db.name",
          "network.local.address",
          "network.local.port",
          "network.peer.address",
          "network.peer.port",
          "service.name",
          "größe");

  private static final List<String> VALUES =
      List.of(
          "", "true", "false", "ERROR", "OK", "Ok", "80", "10.0.0.1", "::1", "text \uD83D\uDE00");

  private static final List<String> ADDRESSES = List.of("10.1.2.3", "255.0.0.1", "127.0.0.1");
  private static final List<String> LONG_ADDRESSES = List.of("2001:db8::c001", "::1", "fe80::1:2");

  private final RandomGenerator random;

  RandomZipkinSpans(RandomGenerator random) {
    this.random = random;
  }

  Span next() {
    Span.Builder span =
        Span.newBuilder()
            .traceId(random.nextBoolean() ? random.nextLong() : 0, 1 + random.nextLong(1L << 40))
            .id(1 + random.nextLong(Long.MAX_VALUE))
            .localEndpoint(endpoint())
            .remoteEndpoint(endpoint());
    if (random.nextBoolean()) {
      span.parentId(1 + random.nextLong(Long.MAX_VALUE));
    }
    if (random.nextBoolean()) {
      span.name(one(List.of("get /orders", "x", "größe")));
    }
    if (random.nextInt(5) > 0) {
      span.kind(one(List.of(Span.Kind.values())));
    }
    if (random.nextInt(5) > 0) {
      span.timestamp(micros());
    }
    if (random.nextInt(5) > 0) {
      span.duration(1 + random.nextLong(1L << random.nextInt(1, 40)));
    }
    for (int i = random.nextInt(4); i > 0; i--) {
      span.addAnnotation(micros(), one(List.of("ws", "error", "ein Ereignis")));
    }
    for (int i = random.nextInt(5); i > 0; i--) {
      span.putTag(one(TAG_KEYS), one(VALUES));
    }
    if (random.nextInt(4) == 0) {
      span.debug(true);
    }
    if (random.nextInt(4) == 0) {
      span.shared(true);
    }
    return span.build();
  }

  private long micros() {
    return 1_700_000_000_000_000L + random.nextLong(1L << 40);
  }

  private Endpoint endpoint() {
    Endpoint.Builder endpoint = Endpoint.newBuilder();
    if (random.nextBoolean()) {
      endpoint.serviceName(one(List.of("orders", "db", "größe")));
    }
    if (random.nextBoolean()) {
      endpoint.ip(one(ADDRESSES));
    }
    if (random.nextInt(4) == 0) {
      endpoint.ip(one(LONG_ADDRESSES));
    }
    if (random.nextBoolean()) {
      endpoint.port(random.nextInt(1, 1 << 16));
    }
    return endpoint.build();
  }

  private <T> T one(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}

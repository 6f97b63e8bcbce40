package io.heliograph.server.warmup;

import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.OtlpTag.AnyValue;
import io.heliograph.wire.WireWriter;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntConsumer;

/** Writes an OTLP export request of a synthetic fleet of pods. Confined to one thread. */
final class ExportRequest {

  static final List<String> SERVICES =
      List.of(
          "frontend",
          "checkout",
          "cart",
          "catalog",
          "payment",
          "shipping",
          "email",
          "currency",
          "recommendation",
          "ad",
          "quote",
          "fraud-detection");

  /** Pod {@code n} runs service {@code n % SERVICES.size()}. */
  static final int PODS = 4 * SERVICES.size();

  private static final int RESOURCE = OtlpTag.Resource.ATTRIBUTES;

  final WireWriter out = new WireWriter();

  /** Writes the resource and scope of a pod around the items that {@code items} writes for it. */
  void pod(int pod, IntConsumer items) {
    String service = serviceOf(pod);
    out.begin(OtlpTag.Request.RESOURCE).begin(OtlpTag.ResourceItems.RESOURCE);
    attribute(RESOURCE, "service.name", service);
    attribute(RESOURCE, "service.instance.id", "pod-" + pod);
    attribute(RESOURCE, "service.version", "1." + pod % 3);
    attribute(RESOURCE, "host.name", "node-" + pod % 7);
    if (pod % 5 > 0) {
      attribute(RESOURCE, "k8s.pod.name", service + "-" + pod);
      attribute(RESOURCE, "k8s.namespace.name", "shop");
      attribute(RESOURCE, "deployment.environment.name", "production");
      attribute(RESOURCE, "process.pid", 1000L + pod);
    }
    out.end();
    scope("library-" + pod % 3, pod, items);
    out.end();
  }

  /** Like {@link #pod}, with the resource that Prometheus remote write gives a scrape target. */
  void target(int pod, IntConsumer items) {
    out.begin(OtlpTag.Request.RESOURCE).begin(OtlpTag.ResourceItems.RESOURCE);
    attribute(RESOURCE, "service.name", serviceOf(pod));
    attribute(RESOURCE, "service.instance.id", "target-" + pod);
    out.end();
    scope("", pod, items);
    out.end();
  }

  private void scope(String name, int pod, IntConsumer items) {
    out.begin(OtlpTag.ResourceItems.SCOPE_ITEMS);
    if (!name.isEmpty()) {
      out.begin(OtlpTag.ScopeItems.SCOPE).string(OtlpTag.Scope.NAME, name).end();
    }
    items.accept(pod);
    out.end();
  }

  static String serviceOf(int pod) {
    return SERVICES.get(pod % SERVICES.size());
  }

  void attribute(int tag, String key, String value) {
    beginValue(tag, key).string(AnyValue.STRING_VALUE, value).end().end();
  }

  void attribute(int tag, String key, long value) {
    beginValue(tag, key).varint(AnyValue.INT_VALUE, value).end().end();
  }

  void attribute(int tag, String key, double value) {
    beginValue(tag, key).float64(AnyValue.DOUBLE_VALUE, value).end().end();
  }

  void attribute(int tag, String key, boolean value) {
    beginValue(tag, key).bool(AnyValue.BOOL_VALUE, value).end().end();
  }

  /** Writes the attributes of an exception. */
  void exception(int tag, SplittableRandom random) {
    // A stack trace is parsed only once, so the parser needs many different ones.
    int kind = random.nextInt(1 + random.nextInt(600));
    String type = "shop.Step" + kind % 6 + "Exception";
    StringBuilder stack = new StringBuilder(type + ": failed");
    for (int frame = 0; frame < 10; frame++) {
      stack.append("\n\tat shop.Cart%d.add%d(Cart.java:12)".formatted(frame, kind));
    }
    attribute(tag, "exception.type", type);
    attribute(tag, "exception.message", "step " + kind + " failed");
    attribute(
        tag,
        "exception.stacktrace",
        stack + "\n\tat java.base/java.lang.Thread.run(Thread.java:34)");
  }

  private WireWriter beginValue(int tag, String key) {
    return out.begin(tag).string(OtlpTag.KeyValue.KEY, key).begin(OtlpTag.KeyValue.VALUE);
  }
}

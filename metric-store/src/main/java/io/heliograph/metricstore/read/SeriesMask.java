package io.heliograph.metricstore.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.base.tenant.ServiceId;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TeamDetails;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.PartSet;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.index.SeriesTerm;
import io.heliograph.metricstore.index.TermExtractor;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.metricstore.span.SpanShares;
import io.heliograph.storage.attribute.ValueType;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.Slice;
import io.heliograph.wire.metric.MetricView;
import io.heliograph.wire.metric.PrometheusMetadata;
import io.heliograph.wire.metric.SpanMetricsScope;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToIntBiFunction;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;

/**
 * Decides which series are in a scope. Confined to one thread.
 *
 * <p>A series belongs to the service of its resource, with these exceptions:
 *
 * <ul>
 *   <li>A span metric has no resource, and belongs to the services in its labels.
 *   <li>The result of a rule belongs to the rule's team alone, or to no team.
 *   <li>An infrastructure metric also belongs to the teams of the pod or host that it describes.
 * </ul>
 *
 * <p>Many series share each part of their identity, so the decision has two steps: {@link #facts}
 * reads one part, and {@link #contains(ToIntFunction)} combines the facts. For {@code
 * kube_pod_info{job="kube-state-metrics", namespace="shop", pod="cart-1"}} and a team with the pods
 * {@code shop/*}, the resource has no fact, the metric is {@code OF_KUBERNETES}, and the attributes
 * have {@code OWN_MACHINE}.
 */
public final class SeriesMask {

  // The facts are the low 7 bits of an int.
  private static final int OWN = 1;
  private static final int OWN_MACHINE = 2;
  private static final int NO_SERVICE = 4;
  private static final int OF_RULE = 8;
  private static final int OF_SPANS = 16;
  private static final int OF_NODE_EXPORTER = 32;
  private static final int OF_KUBERNETES = 64;

  /** By convention, the names of recorded series have colons. */
  private static final Pattern NODE_EXPORTER = Pattern.compile("node_[^:]+");

  private static final Pattern KUBERNETES = Pattern.compile("(kube|kubelet|container)_[^:]+");

  private final ServiceScope scope;
  private final TeamDetails details;
  private final boolean hasMachines;
  private final TermExtractor parts = new TermExtractor();

  public SeriesMask(ServiceScope scope) {
    this.scope = scope;
    this.details = scope.details();
    this.hasMachines = !details.pods().isEmpty() || !details.hosts().isEmpty();
  }

  public boolean contains(SeriesParts series) {
    return contains(kind ->
        facts(
            kind,
            switch (kind) {
              case METRIC -> series.metric();
              case RESOURCE -> series.resource();
              case SCOPE -> series.scope();
              case ATTRIBUTES -> series.attributes();
            }));
  }

  /**
   * @param facts returns the facts of one part of a series
   */
  boolean contains(ToIntFunction<PartKind> facts) {
    if (has(facts.applyAsInt(PartKind.SCOPE), OF_SPANS)) {
      return has(facts.applyAsInt(PartKind.ATTRIBUTES), OWN);
    }
    int resource = facts.applyAsInt(PartKind.RESOURCE);
    if (has(resource, OF_RULE)) {
      return has(resource, OWN);
    }
    int metric = facts.applyAsInt(PartKind.METRIC);
    if (has(resource, NO_SERVICE)) {
      return !has(metric, OF_RULE) && has(resource, OWN | OWN_MACHINE);
    }
    return has(resource, has(metric, OF_NODE_EXPORTER) ? OWN | OWN_MACHINE : OWN)
        || (has(metric, OF_KUBERNETES) && has(facts.applyAsInt(PartKind.ATTRIBUTES), OWN_MACHINE));
  }

  /**
   * Parts of which every series in the scope has at least one.
   *
   * @param facts returns the facts of a part, by kind and ordinal
   */
  PartSet requiredParts(SeriesIndex index, ToIntBiFunction<PartKind, Integer> facts) {
    PartSet required = new PartSet(index);
    for (PartKind kind : List.of(PartKind.RESOURCE, PartKind.SCOPE)) {
      for (int part = 0; part < index.partCount(kind); part++) {
        if (index.hasPart(kind, part)
            && has(facts.applyAsInt(kind, part), OWN | OWN_MACHINE | OF_SPANS)) {
          required.add(kind, part);
        }
      }
    }
    if (hasMachines) {
      addLabels(index, "node", details::hasHost, required);
      addLabels(index, "namespace", this::mayHavePodsIn, required);
    }
    if (mayHavePodsIn("")) {
      addLabels(index, "pod", pod -> details.hasPod("", pod), required);
    }
    return required;
  }

  /** Compares a namespace with the text before the first star of each pattern. */
  private boolean mayHavePodsIn(String namespace) {
    String begin = namespace + "/";
    return details.pods().stream()
        .map(pattern -> pattern.substring(0, (pattern + "*").indexOf('*')))
        .anyMatch(literal -> literal.startsWith(begin) || begin.startsWith(literal));
  }

  private static void addLabels(
      SeriesIndex index, String key, Predicate<String> isWanted, PartSet into) {
    byte[] prefix = SeriesTerm.of(SeriesTerm.attributePrefix(key), ValueType.STRING, new byte[0]);
    index
        .terms(PartKind.ATTRIBUTES)
        .scan(
            prefix,
            (array, offset, length, parts) -> {
              if (isWanted.test(
                  new String(array, offset + prefix.length, length - prefix.length, UTF_8))) {
                parts.forEach(part -> into.add(PartKind.ATTRIBUTES, part));
              }
            });
  }

  private static boolean has(int facts, int anyOf) {
    return (facts & anyOf) != 0;
  }

  private static int fact(int fact, boolean isTrue) {
    return isTrue ? fact : 0;
  }

  int facts(PartKind kind, byte[] part) {
    return switch (kind) {
      case METRIC -> metricFacts(new MetricView().wrap(part, 0, part.length));
      case RESOURCE -> resourceFacts(parts.attributes(kind, part));
      case SCOPE -> fact(OF_SPANS, SpanShares.isScope(part));
      case ATTRIBUTES -> labelFacts(parts.attributes(kind, part));
    };
  }

  /**
   * The results of rules are not always marked as such, for example those of a Prometheus server. A
   * scraped series has a job, so an untyped Prometheus series without one is such a result.
   */
  private int metricFacts(MetricView metric) {
    String name = metric.name().utf8();
    boolean isUntyped =
        text(metric.metadata(), PrometheusMetadata.SERIES).isPresent()
            && first(metric.metadata(), PrometheusMetadata.TYPE).equals("unknown");
    return fact(OF_RULE, isUntyped)
        | fact(OF_NODE_EXPORTER, hasMachines && NODE_EXPORTER.matcher(name).matches())
        | fact(OF_KUBERNETES, hasMachines && KUBERNETES.matcher(name).matches());
  }

  private int resourceFacts(AttributesView resource) {
    Optional<String> owner = text(resource, ServiceScope.TEAM_ATTRIBUTE);
    if (owner.isPresent()) {
      return OF_RULE | fact(OWN, scope.hasSeriesOwner(owner.get()));
    }
    boolean hasService = !first(resource, ServiceScope.SERVICE_NAME).isEmpty();
    // In Kubernetes, node_exporter runs in a pod, but describes the node that is its instance.
    boolean isOwnMachine =
        hasMachines
            && (hasService
                ? details.hasHost(first(resource, "service.instance.id").replaceFirst(":\\d+$", ""))
                : isOwnMachine(
                    first(resource, "k8s.namespace.name"),
                    first(resource, "k8s.pod.name"),
                    first(resource, "k8s.node.name", "host.name")));
    return fact(OWN, scope.containsResource(resource))
        | fact(NO_SERVICE, !hasService)
        | fact(OWN_MACHINE, isOwnMachine);
  }

  private int labelFacts(AttributesView labels) {
    boolean isOwnMachine =
        hasMachines
            && isOwnMachine(
                first(labels, "namespace"), first(labels, "pod"), first(labels, "node"));
    return fact(OWN, areVisibleLabels(labels)) | fact(OWN_MACHINE, isOwnMachine);
  }

  /** The team of a node does not get the pods on it. */
  private boolean isOwnMachine(String namespace, String pod, String host) {
    boolean isPod = !namespace.isEmpty() || !pod.isEmpty();
    return isPod ? details.hasPod(namespace, pod) : details.hasHost(host);
  }

  private boolean areVisibleLabels(AttributesView labels) {
    // A database is often named like a service.
    return isInScope(labels, "service")
        || isInScope(labels, "client")
        || (isInScope(labels, "server") && !first(labels, "connection_type").equals("database"));
  }

  private boolean isInScope(AttributesView labels, String key) {
    String namespace = first(labels, SpanMetricsScope.namespaceKey(key));
    return text(labels, key)
        .filter(name -> scope.contains(new ServiceId(namespace, name)))
        .isPresent();
  }

  /** The first string that these keys have; empty if they have none. */
  private static String first(AttributesView attributes, String... keys) {
    for (String key : keys) {
      Optional<String> text = text(attributes, key);
      if (text.isPresent()) {
        return text.get();
      }
    }
    return "";
  }

  private static Optional<String> text(AttributesView attributes, String key) {
    return attributes.string(key.getBytes(UTF_8)).map(Slice::utf8);
  }
}

package io.heliograph.query.detection;

import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.MapMaker;
import com.google.common.collect.SetMultimap;
import io.heliograph.api.v1.FiredRule;
import io.heliograph.api.v1.Incident;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.base.tenant.ServiceNames;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides which service an alert is about. States, incidents and root causes all ask this class.
 *
 * <p>Labels often name the exporter instead of the subject. An alert of kube-prometheus has {@code
 * service="kube-state-metrics"}, the same {@code job}, and {@code container="cart"}. So the first
 * label that names a service with spans decides, which here is {@code container}.
 */
public final class AlertServices {

  private static final List<String> SERVICE_LABELS =
      List.of("service", "service_name", "service.name", "resource.service.name");
  private static final List<String> NAMESPACE_LABELS =
      List.of("service_namespace", "service.namespace", "resource.service.namespace");

  /** These name a service only if it is known. */
  private static final List<String> WORKLOAD_LABELS =
      List.of("container", "deployment", "statefulset", "daemonset", "cronjob");

  private static final List<String> ENVIRONMENT_LABELS =
      List.of(
          "deployment_environment_name",
          "deployment_environment",
          "resource.deployment.environment.name");

  /** An equality matcher of PromQL, LogQL or TraceQL. */
  private static final Pattern MATCHER =
      Pattern.compile("(?<![\\w.])([\\w.]++)\\s*=\\s*\"([^\"\\\\]+)\"");

  /** By the identity of a query. Each list of incidents asks for several labels of each alert. */
  private static final Map<String, SetMultimap<String, String>> SELECTED =
      new MapMaker().weakKeys().makeMap();

  private AlertServices() {}

  /** The service of an incident's rule. A namesake that appeared after it fired does not count. */
  public static Optional<String> service(Incident incident, ServiceNames names) {
    return incident.getRuleService().isEmpty()
        ? service(incident.getRule(), names)
        : Optional.of(incident.getRuleService());
  }

  /** The name of an alert's service. If it is plain, it stands for all namesakes. */
  public static Optional<String> service(FiredRule rule, ServiceNames names) {
    List<String> named =
        Stream.concat(
                value(rule, SERVICE_LABELS)
                    .map(name -> nameOf(namespace(rule, name), name, names))
                    .stream(),
                value(rule, List.of("job")).map(job -> ofJob(job, names)).stream())
            .toList();
    return Stream.concat(
            named.stream(),
            WORKLOAD_LABELS.stream().flatMap(label -> value(rule, List.of(label)).stream()))
        .filter(name -> !names.find(name).isEmpty())
        .findFirst()
        .or(() -> named.stream().findFirst());
  }

  /** A sum by service of {@code service="shop/api"} has only the label {@code service="api"}. */
  private static Optional<String> namespace(FiredRule rule, String name) {
    return value(rule, NAMESPACE_LABELS)
        .or(() ->
            selected(rule.getExpression(), SERVICE_LABELS)
                .or(() -> value(rule, List.of("job")))
                .stream()
                .flatMap(text -> ServiceId.ofQualified(text).stream())
                .filter(id -> id.name().equals(name))
                .map(ServiceId::namespace)
                .findFirst());
  }

  private static String ofJob(String job, ServiceNames names) {
    int slash = job.indexOf('/');
    return slash < 0 || !names.find(job).isEmpty()
        ? nameOf(Optional.empty(), job, names)
        : nameOf(Optional.of(job.substring(0, slash)), job.substring(slash + 1), names);
  }

  /** A service that is known only in other namespaces is another one. */
  private static String nameOf(Optional<String> namespace, String name, ServiceNames names) {
    boolean hasNamespace = names.find(name).stream().anyMatch(id -> !id.namespace().isEmpty());
    String text = namespace.isPresent() && hasNamespace ? namespace.get() + "/" + name : name;
    return names.resolve(text).size() == 1 ? names.resolve(text).getFirst() : text;
  }

  /** The deployment environment to which an alert is limited. */
  public static Optional<String> environment(FiredRule rule) {
    return value(rule, ENVIRONMENT_LABELS);
  }

  /** An alert's value of a label, or else the only value that its query selects. */
  private static Optional<String> value(FiredRule rule, List<String> names) {
    return names.stream()
        .map(name -> rule.getLabelsOrDefault(name, ""))
        .filter(value -> !value.isEmpty())
        .findFirst()
        .or(() -> selected(rule.getExpression(), names));
  }

  private static Optional<String> selected(String query, List<String> names) {
    SetMultimap<String, String> selected =
        SELECTED.computeIfAbsent(
            query,
            _ ->
                MATCHER
                    .matcher(query)
                    .results()
                    .collect(
                        ImmutableSetMultimap.toImmutableSetMultimap(
                            match -> match.group(1), match -> match.group(2))));
    List<String> values =
        names.stream().flatMap(name -> selected.get(name).stream()).distinct().toList();
    return values.size() == 1 ? Optional.of(values.getFirst()) : Optional.empty();
  }
}

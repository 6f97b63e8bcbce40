package io.heliograph.query.call;

import com.google.protobuf.Message;
import io.heliograph.api.v1.Comparison;
import io.heliograph.api.v1.Condition;
import io.heliograph.api.v1.QueryResponse;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.base.tenant.ServiceScope;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Warns about the services that a request names and its scope hides.
 *
 * <p>A scope hides rows below the query languages, so {@code service:pricing status:error} finds
 * nothing for another team, as if nothing had failed. The warning depends only on the request and
 * the scope: it is the same for a service that does not exist, and so reveals nothing.
 */
public final class HiddenServices {
  private static final int SERVICES_MAX = 3;

  /**
   * An equality in PromQL, LogQL or TraceQL, such as {@code service_name="pricing"}, with the key
   * in group 1 and the name in group 2; or in the search syntax, such as {@code service:pricing},
   * with the name in group 3. The parsers cannot replace it cheaply: this runs on any request,
   * without knowing its language. A wrong match changes only a warning, never the data.
   */
  private static final Pattern EQUALITY =
      Pattern.compile(
          "(?<![\\w.:!-])(?:((?:resource)?\\.?service[._]name|service|job)\\s*=\\s*[\"`]([^\"`\\\\]{1,300})[\"`]"
              + "|service[:=]\"?([\\w./-]{1,300})(?=$|[\\s\")]))");

  private HiddenServices() {}

  /** Whether a name selects no visible service. A plain name can select a hidden one as well. */
  public static boolean hides(ServiceScope scope, String name) {
    return !scope.contains(name)
        && scope.visibleNames().find(name).isEmpty()
        && ServiceId.ofQualified(name).stream().noneMatch(scope::contains);
  }

  /** The hidden services that a request names. */
  static List<String> of(Message request, Object response, ServiceScope scope) {
    boolean isEmpty = response instanceof QueryResponse promql && promql.getSeriesCount() == 0;
    return named("", request, isEmpty)
        .filter(service -> !service.isEmpty() && hides(scope, service))
        .distinct()
        .limit(SERVICES_MAX)
        .toList();
  }

  private static Stream<String> named(String field, Object value, boolean isEmpty) {
    return switch (value) {
      case String service when field.equals("service") -> Stream.of(service);
      case String query when field.equals("query") || field.equals("expression") ->
          // Visible series can have the label job or service of a shared exporter.
          EQUALITY
              .matcher(query)
              .results()
              .filter(found ->
                  isEmpty
                      || found.group(1) == null
                      || found.group(1).endsWith("name")
                      || query.contains("traces_spanmetrics"))
              .map(found -> found.group(found.group(1) == null ? 3 : 2));
      case Condition one when one.getComparison() == Comparison.COMPARISON_EQUAL ->
          one.getIntrinsic().equals("service") || one.getAttribute().equals("service.name")
              ? Stream.of(one.getValue().getStringValue())
              : Stream.empty();
      case List<?> values -> values.stream().flatMap(one -> named(field, one, isEmpty));
      case Message message when !field.equals("not") ->
          message.getAllFields().entrySet().stream()
              .flatMap(one -> named(one.getKey().getName(), one.getValue(), isEmpty));
      default -> Stream.empty();
    };
  }
}

package io.heliograph.base.tenant;

import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Names the services of one tenant. Immutable.
 *
 * <p>Responses, URLs, documents and routes have one string for a service, and most tenants use each
 * {@code service.name} once. So a service keeps its plain name until it has a <i>namesake</i>.
 * Given {@code shop/cart}, {@code shop/api}, {@code billing/api} and an {@code api} without a
 * namespace, the names are {@code cart}, {@code shop/api}, {@code billing/api} and {@code /api}. A
 * request for {@code api} selects the last three, and one for {@code shop/cart} the first.
 */
public final class ServiceNames {

  /** Knows no service, so all names are plain. */
  public static final ServiceNames NONE = of(List.of());

  /** Each service under its plain and its qualified name. */
  private final SetMultimap<String, ServiceId> selected;

  /** The plain names that select several services. */
  private final Set<String> shared;

  private ServiceNames(SetMultimap<String, ServiceId> selected, Set<String> shared) {
    this.selected = selected;
    this.shared = shared;
  }

  public static ServiceNames of(Collection<ServiceId> services) {
    ImmutableSetMultimap.Builder<String, ServiceId> builder = ImmutableSetMultimap.builder();
    services.forEach(id -> builder.put(id.name(), id).put(id.qualified(), id));
    var selected = builder.build();
    return new ServiceNames(
        selected,
        services.stream()
            .map(ServiceId::name)
            .filter(name -> selected.get(name).size() > 1)
            .collect(Collectors.toSet()));
  }

  /** The same names, except that the namesakes of one plain name count as one service. */
  public ServiceNames merging(String name) {
    return new ServiceNames(selected, Sets.difference(shared, Set.of(name)));
  }

  /** The same names, of only some services. */
  ServiceNames among(Predicate<ServiceId> isKept) {
    return new ServiceNames(Multimaps.filterValues(selected, isKept::test), shared);
  }

  public Set<ServiceId> all() {
    return Set.copyOf(selected.values());
  }

  public boolean isEmpty() {
    return selected.isEmpty();
  }

  public boolean hasNamesakes() {
    return !shared.isEmpty();
  }

  /** The name that users see. */
  public String nameOf(ServiceId service) {
    return shared.contains(service.name()) ? service.qualified() : service.name();
  }

  /** The known services that a plain or qualified name selects. */
  public Set<ServiceId> find(String text) {
    return selected.get(text);
  }

  /** The names of the services that a text selects, sorted; the text itself if none is known. */
  public List<String> resolve(String text) {
    return find(text).isEmpty()
        ? List.of(text)
        : find(text).stream().map(this::nameOf).distinct().sorted().toList();
  }

  /** Whether the text of a request and a stored name select a common service. */
  public boolean selects(String text, String name) {
    return text.equals(name) || !Collections.disjoint(find(text), find(name));
  }

  /**
   * Puts the namespace of a qualified label {@code service} into a label of its own, so that routes
   * by plain names still match.
   */
  public Map<String, String> split(Map<String, String> labels) {
    String name = labels.getOrDefault("service", "");
    ServiceId id = idOf(name);
    Map<String, String> split = new HashMap<>(labels);
    if (name.equals(id.qualified())) {
      split.putAll(Map.of("service", id.name(), "service_namespace", id.namespace()));
    }
    return split;
  }

  /** Reverses {@link #nameOf}. A name that is unknown or ambiguous gets no namespace. */
  public ServiceId idOf(String name) {
    return find(name).size() == 1 ? find(name).iterator().next() : new ServiceId("", name);
  }
}

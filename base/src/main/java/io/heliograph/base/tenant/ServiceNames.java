package io.heliograph.base.tenant;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.Multimaps;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
  public static final ServiceNames NONE = of(List.of()).incomplete();

  /** Each service under its plain and its qualified name. */
  private final SetMultimap<String, ServiceId> selected;

  /** The plain names that select several services. */
  private final Set<String> shared;

  /** The names of one document. They have precedence. */
  private final Map<String, ServiceId> stored;

  private final boolean isComplete;

  private ServiceNames(
      SetMultimap<String, ServiceId> selected,
      Set<String> shared,
      Map<String, ServiceId> stored,
      boolean isComplete) {
    this.isComplete = isComplete;
    this.stored = stored;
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
            .collect(Collectors.toSet()),
        Map.of(),
        true);
  }

  /** The same names, except that the namesakes of one plain name count as one service. */
  public ServiceNames merging(String name) {
    return new ServiceNames(selected, Sets.difference(shared, Set.of(name)), stored, isComplete);
  }

  /** The same names, except that those of a document select the services that it has stored. */
  public ServiceNames preferring(Map<String, ServiceId> ofDocument) {
    return new ServiceNames(selected, shared, ofDocument, isComplete);
  }

  /** The same names, of only some services. */
  ServiceNames among(Predicate<ServiceId> isKept) {
    return new ServiceNames(
        Multimaps.filterValues(selected, isKept::test),
        shared,
        Maps.filterValues(stored, isKept::test),
        isComplete);
  }

  public Set<ServiceId> all() {
    return Set.copyOf(selected.values());
  }

  /** The same names, of a tenant that may have more services. */
  public ServiceNames incomplete() {
    return new ServiceNames(selected, shared, stored, false);
  }

  /** If false, a plain name may also stand for an unknown namesake. */
  public boolean isComplete() {
    return isComplete;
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
    ServiceId own = stored.get(text);
    return own == null ? selected.get(text) : Set.of(own);
  }

  /** The service that users see under a name, or else the only one that the name selects. */
  public Optional<ServiceId> identify(String text) {
    Set<ServiceId> found = find(text);
    return found.stream()
        .filter(id -> found.size() == 1 || (text.equals(id.qualified()) && text.equals(nameOf(id))))
        .findFirst();
  }

  /** As {@link #nameOf}, but an expired service does not get the name of a known one. */
  public String distinctNameOf(ServiceId service) {
    return selected.get(service.name()).stream().allMatch(service::equals)
        ? service.name()
        : service.qualified();
  }

  /**
   * The new names of stored services whose names are outdated. No two get the same name.
   *
   * <p>Example: a document has {@code api} for {@code billing/api}, which has expired. It keeps
   * that name until {@code shop/api} appears and takes it. The result then maps {@code api} to
   * {@code billing/api}.
   */
  public Map<String, String> renames(Map<String, ServiceId> services) {
    SetMultimap<String, ServiceId> claims = HashMultimap.create();
    services.values().forEach(id -> claims.put(distinctNameOf(id), id));
    Map<String, String> renames = new HashMap<>();
    services.forEach((old, id) -> {
      String name = claims.get(distinctNameOf(id)).size() > 1 ? id.qualified() : distinctNameOf(id);
      if (!name.equals(old)) {
        renames.put(old, name);
      }
    });
    return renames;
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
    return identify(name).orElseGet(() -> new ServiceId("", name));
  }
}

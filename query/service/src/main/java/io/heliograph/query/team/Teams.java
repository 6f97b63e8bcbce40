package io.heliograph.query.team;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.MapMaker;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import io.heliograph.api.team.TeamName;
import io.heliograph.api.v1.FiredRule;
import io.heliograph.api.v1.Team;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TeamDetails;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.documentstore.DocumentVersion;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The definitions of teams. A team that cannot be read with certainty is absent, so it grants
 * nothing. Thread-safe.
 */
public final class Teams {
  /** The label that names the team of an alert. */
  public static final String LABEL = "heliograph_team";

  private static final Logger log = LoggerFactory.getLogger(Teams.class);

  private static final int ENTRIES_MAX = 500;
  private static final int NAME_LENGTH_MAX = 300;
  private static final Set<String> ROLES = Set.of("viewer", "editor", "administrator");

  private final DocumentStore documents;

  /** An entry lasts as long as the store retains its version. */
  private final Map<DocumentVersion, Optional<Team>> parsed = new MapMaker().weakKeys().makeMap();

  public Teams(DocumentStore documents) {
    this.documents = documents;
  }

  /** Whether the tenant has teams, or had some. */
  public boolean areUsedBy(String tenant) {
    return keys(tenant).findAny().isPresent();
  }

  private Stream<DocumentKey> keys(String tenant) {
    return documents.sharedKeys(tenant, DocumentKey.TEAM).filter(DocumentKey::isTeam);
  }

  /** The teams of a tenant, by name. */
  public Map<String, Team> all(String tenant) {
    Map<String, Team> all = new TreeMap<>();
    keys(tenant)
        .forEach(key -> find(tenant, key.name()).ifPresent(team -> all.put(key.name(), team)));
    return all;
  }

  /**
   * @throws io.heliograph.base.file.StorageException if the disk cannot be read now
   */
  public Optional<Team> find(String tenant, String name) {
    return documents
        .newest(tenant, DocumentKey.ofTeam(name))
        .filter(newest -> !newest.isDeleted())
        .flatMap(newest -> parsed.computeIfAbsent(newest, _ -> read(tenant, newest)));
  }

  /**
   * The data that the rules and SLOs of an owner read.
   *
   * @param team empty for no team
   * @throws IllegalArgumentException if the team is absent
   */
  public TenantScope scope(String tenant, String team) {
    if (team.isEmpty()) {
      return TenantScope.all(tenant);
    }
    Team found =
        find(tenant, team)
            .orElseThrow(
                () -> new IllegalArgumentException("team: " + missing(tenant, team, List.of())));
    return new TenantScope(
        tenant, ServiceScope.of(List.of(team), patterns(found)).with(details(tenant, team)));
  }

  /** The parts of a team's scope besides its services. */
  public TeamDetails details(String tenant, String name) {
    Team team = find(tenant, name).orElse(Team.getDefaultInstance());
    return TeamDetails.of(name, recreatedUnixNanos(tenant, name))
        .plus(new TeamDetails(team.getPodsList(), team.getHostsList(), Map.of()));
  }

  /** When a name was last freed by a deletion or taken again; 0 if no such team was deleted. */
  public long recreatedUnixNanos(String tenant, String name) {
    return documents
        .newest(tenant, DocumentKey.ofTeamDeletion(name))
        .map(DocumentVersion::changedUnixNanos)
        .orElse(0L);
  }

  /** Whether a team has a definition, even if it is unreadable. */
  public boolean isSaved(String tenant, String name) {
    return documents
        .newest(tenant, DocumentKey.ofTeam(name))
        .filter(it -> !it.isDeleted())
        .isPresent();
  }

  /**
   * The message about an absent team. It names another team, so it is not for members.
   *
   * @param planned teams that are about to be created
   */
  public String missing(String tenant, String name, Collection<String> planned) {
    List<String> known = Stream.concat(all(tenant).keySet().stream(), planned.stream()).toList();
    return "%s does not exist or is unreadable%s; create it, or choose another team"
        .formatted(name, TeamName.nearest(name, known));
  }

  /**
   * Restricts a call to the data of a rule's or SLO's owner, so that all callers get the same
   * result.
   *
   * @param team empty to keep the caller's scope
   * @throws IllegalArgumentException if the team is absent
   */
  public Call restrict(Call call, String team) {
    if (team.isEmpty()) {
      return call;
    }
    if (!call.scope().isAll() && !call.scope().services().teams().contains(team)) {
      throw ApiErrors.denied("team: not one of the caller's teams");
    }
    ServiceScope services =
        scope(call.tenant(), team).services().knowing(call.scope().services().names());
    return new Call(
        new TenantScope(call.tenant(), services), call.budget(), call.mayUseCache(), call.shards());
  }

  /** Whether an alert can set the state of a service. A team's rule can name any service. */
  public boolean mayAffect(String tenant, FiredRule alert, String service, ServiceNames names) {
    return find(tenant, alert.getLabelsOrDefault(LABEL, "")).stream()
        .allMatch(team ->
            ServiceScope.of(List.of(), patterns(team)).knowing(() -> names).contains(service));
  }

  private static List<String> patterns(Team team) {
    return ServiceScope.patterns(team.getServicesList(), team.getNamespacedList());
  }

  /**
   * Returns the JSON to store for a team. Releases compared {@code shop/*} only with {@code
   * service.name}, and saving such a team again must not give it the whole namespace {@code shop}.
   * So only the patterns that a change adds become {@code namespaced}. If the previous version is
   * unreadable, any pattern may be an old one, so none counts as added.
   *
   * @throws IllegalArgumentException that names the invalid field
   */
  String withNamespaced(String tenant, String name, String json) {
    Team team = parse(name, json);
    Team before =
        find(tenant, name)
            .orElseGet(() -> isSaved(tenant, name) ? team : Team.getDefaultInstance());
    List<String> namespaced =
        team.getServicesList().stream()
            .filter(one -> one.contains("/"))
            .filter(one ->
                !before.getServicesList().contains(one)
                    || before.getNamespacedList().contains(one)
                    || team.getNamespacedList().contains(one))
            .toList();
    try {
      return namespaced.equals(team.getNamespacedList())
          ? json
          : JsonFormat.printer()
              .print(team.toBuilder().clearNamespaced().addAllNamespaced(namespaced));
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("cannot print the team " + name, e);
    }
  }

  private Optional<Team> read(String tenant, DocumentVersion version) {
    try {
      checkArgument(!documents.mayBeOutdated(version), "a later version may have been lost");
      return documents
          .read(tenant, version.key(), version.version())
          .map(document -> parse(version.key().name(), document.json()));
    } catch (IllegalArgumentException | CorruptFileException e) {
      log.error(
          "{} of tenant {} is unreadable, and grants no access until it is saved again: {}",
          version.key(),
          tenant,
          e.getMessage());
      return Optional.empty();
    }
  }

  /**
   * Unknown fields are errors, because a later release may add one that restricts access.
   *
   * @throws IllegalArgumentException that names the invalid field
   */
  static Team parse(String name, String json) {
    checkArgument(TeamName.isValid(name), "invalid team name (expected: %s)", TeamName.RULE);
    Team.Builder team = Team.newBuilder();
    try {
      JsonFormat.parser().merge(json, team);
    } catch (InvalidProtocolBufferException | RuntimeException e) {
      throw new IllegalArgumentException(e.getMessage() + " (expected: the fields of Team)", e);
    }
    checkNames("services", team.getServicesList());
    checkNames("hosts", team.getHostsList());
    checkNames("pods", team.getPodsList());
    team.getPodsList()
        .forEach(pod ->
            checkArgument(
                pod.contains("/"), "pods: %s (expected: NAMESPACE/POD, such as shop/*)", pod));
    checkNames("groups", team.getGroupsMap().keySet());
    team.getGroupsMap()
        .forEach((group, role) ->
            checkArgument(
                ROLES.contains(role),
                "groups: unknown role of %s (expected: viewer, editor or administrator)",
                group));
    return team.build();
  }

  private static void checkNames(String field, Collection<String> names) {
    checkArgument(
        names.size() <= ENTRIES_MAX,
        "%s: %s entries (expected: at most %s)",
        field,
        names.size(),
        ENTRIES_MAX);
    checkArgument(
        names.stream().allMatch(name -> !name.isBlank() && name.length() <= NAME_LENGTH_MAX),
        "%s: invalid name (expected: 1 to %s characters)",
        field,
        NAME_LENGTH_MAX);
  }
}

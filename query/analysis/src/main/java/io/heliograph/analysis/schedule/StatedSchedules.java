package io.heliograph.analysis.schedule;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.protobuf.util.JsonFormat;
import io.heliograph.api.v1.JobSchedule;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.CallScope;
import io.heliograph.query.team.Teams;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads and validates the documents that state schedules. Thread-safe. */
public final class StatedSchedules {

  private static final String KIND = "job-schedule";

  private final DocumentStore store;
  private final ParsedDocuments<StatedSchedule> documents;
  private final Teams teams;

  public StatedSchedules(DocumentStore store) {
    this.store = store;
    this.teams = new Teams(store);
    this.documents =
        new ParsedDocuments<>(
            store,
            KIND,
            document ->
                new StatedSchedule(
                    parse(JsonFormat.parser().ignoringUnknownFields(), document.json()),
                    document.version()));
  }

  static JobSchedule parse(JsonFormat.Parser parser, String json) {
    return ParsedDocuments.merge(parser, json, JobSchedule.newBuilder()).build();
  }

  /** Implements {@code DocumentCheck}. */
  public void check(String tenant, DocumentKey key, Optional<String> json) {
    if (json.isPresent() && key.kind().equals(KIND) && !key.isPrivate()) {
      JobSchedule schedule =
          ApiErrors.checked("json", () -> parse(JsonFormat.parser(), json.get()));
      var _ = ApiErrors.checked("json", () -> StatedSchedule.check(schedule));
      // The same run of apply may be about to create the team.
      if (teams.find(tenant, schedule.getTeam()).isPresent()
          && services(tenant, schedule, CallScope.current().services().names().get()).isEmpty()) {
        throw ApiErrors.invalid("json", "service: not a service of the team " + schedule.getTeam());
      }
    }
  }

  /** The tenants that have or had a schedule. */
  public Stream<String> tenants() {
    return store.tenants().stream()
        .filter(one -> store.sharedKeys(one, KIND).findAny().isPresent());
  }

  /** The schedules of a scope's services, by the names that users see. */
  public ListMultimap<String, StatedSchedule> of(
      TenantScope scope, ServiceNames names, Consumer<String> unreadable) {
    ServiceScope visible = scope.services().knowing(() -> names);
    ListMultimap<String, StatedSchedule> found = ArrayListMultimap.create();
    for (StatedSchedule one :
        documents.all(scope.tenant(), scope.isAll() ? unreadable : _ -> {}).values()) {
      services(scope.tenant(), one.message(), names).stream()
          .filter(visible::contains)
          .forEach(name -> found.put(name, one));
    }
    return found;
  }

  private List<String> services(String tenant, JobSchedule schedule, ServiceNames names) {
    String team = schedule.getTeam();
    if (!team.isEmpty() && teams.find(tenant, team).isEmpty()) {
      return List.of();
    }
    ServiceScope owned = teams.scope(tenant, team).services().knowing(() -> names);
    return names.resolve(schedule.getService()).stream().filter(owned::contains).toList();
  }
}

package io.heliograph.server.access;

import com.google.common.collect.Maps;
import io.heliograph.access.TeamDirectory;
import io.heliograph.api.v1.Team;
import io.heliograph.base.tenant.TeamDetails;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.query.team.Teams;
import java.util.Map;
import java.util.Optional;

/** Gives access control the teams in the document store. Thread-safe. */
final class StoredTeams implements TeamDirectory {
  private final DocumentStore documents;
  private final Teams teams;

  StoredTeams(DocumentStore documents) {
    this.documents = documents;
    this.teams = new Teams(documents);
  }

  @Override
  public Map<String, Map<String, Team>> all() {
    return Maps.toMap(documents.tenants(), teams::all);
  }

  @Override
  public Optional<Team> find(String tenant, String name) {
    return teams.find(tenant, name);
  }

  @Override
  public TeamDetails details(String tenant, String name) {
    return teams.details(tenant, name);
  }
}

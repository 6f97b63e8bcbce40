package io.heliograph.access.credential;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.access.Grant;
import io.heliograph.access.Identity;
import io.heliograph.access.Membership;
import io.heliograph.access.Permission;
import io.heliograph.access.TeamDirectory;
import io.heliograph.api.team.TeamName;
import io.heliograph.api.v1.Token;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantName;
import io.heliograph.base.time.UnixNanos;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Converts tokens to and from API messages. An invalid message causes INVALID_ARGUMENT. */
final class TokenMessages {

  private static final int NAME_LENGTH_MAX = 100;
  private static final int TENANTS_MAX = 1_000;

  private TokenMessages() {}

  static Token of(Credential token) {
    Identity identity = token.identity();
    return Token.newBuilder()
        .setId(token.id())
        .setName(TokenPrincipals.name(identity))
        .setGrant(
            identity.memberships().isEmpty()
                ? of(identity.grants().getFirst())
                : of(identity.memberships().getFirst()).toBuilder()
                    .clearTeams()
                    .addAllTeams(identity.memberships().stream().map(Membership::team).toList())
                    .build())
        .setCreatedUnixNano(UnixNanos.of(token.created()))
        .setCreator(token.origin())
        .setEndUnixNano(identity.end().map(UnixNanos::of).orElse(0L))
        .build();
  }

  static io.heliograph.api.v1.Grant of(Grant grant) {
    return io.heliograph.api.v1.Grant.newBuilder()
        .addAllRights(
            grant.rights().stream()
                .sorted()
                .map(right -> io.heliograph.api.v1.Right.valueOf("RIGHT_" + right.name()))
                .toList())
        .addAllTenants(grant.tenants().stream().sorted().toList())
        .setAllTenants(grant.isForAllTenants())
        .build();
  }

  static io.heliograph.api.v1.Grant of(Membership membership) {
    return of(membership.unrestricted()).toBuilder()
        .clearTenants()
        .setTeamTenant(membership.tenant())
        .addTeams(membership.team())
        .addAllServices(membership.services().stream().map(ServiceScope::written).toList())
        .build();
  }

  static List<Membership> memberships(io.heliograph.api.v1.Grant given, TeamDirectory directory) {
    for (String team : given.getTeamsList()) {

      if (!TeamName.isValid(team)) {
        throw invalid("grant.teams: invalid team name (expected: " + TeamName.RULE + ")");
      }
      if (directory.find(given.getTeamTenant(), team).isEmpty()) {
        throw invalid(
            "grant.teams: the tenant %s has no team %s%s; create it first"
                .formatted(
                    given.getTeamTenant(),
                    team,
                    TeamName.nearest(
                        team,
                        directory.all().getOrDefault(given.getTeamTenant(), Map.of()).keySet())));
      }
    }
    return given.getTeamsList().stream()
        .distinct()
        .sorted()
        .map(team ->
            Membership.of(directory, given.getTeamTenant(), team, "", grant(given).rights()))
        .toList();
  }

  static String name(String given) {
    if (given.isBlank()
        || given.length() > NAME_LENGTH_MAX
        || given.chars().anyMatch(Character::isISOControl)
        || given.strip().equals(AdminToken.NAME)) {
      throw invalid(
          "name: invalid token name (expected: 1 to 100 characters, none of them a control character, and not admin)");
    }
    return given.strip();
  }

  /** The grant without its restriction to teams. */
  static Grant grant(io.heliograph.api.v1.Grant given) {
    if (given.getTeamsCount() == 0 && given.getTeamTenant().isEmpty()) {
      return ofTenants(given);
    }
    if (given.getTeamsCount() == 0
        || given.getTeamTenant().isEmpty()
        || given.getTenantsCount() > 0
        || given.getAllTenants()) {
      throw invalid(
          "grant.teams: invalid combination (expected: teams and team_tenant, without tenants or all_tenants)");
    }
    return ofTenants(given.toBuilder().addTenants(given.getTeamTenant()).build());
  }

  private static Grant ofTenants(io.heliograph.api.v1.Grant given) {
    if (given.getRightsCount() == 0) {
      throw invalid(
          "grant.rights: none (expected: one or more of ingest, read, write and administer)");
    }
    if (given.getAllTenants() != (given.getTenantsCount() == 0)
        || given.getTenantsCount() > TENANTS_MAX) {
      throw invalid(
          "grant.tenants: "
              + given.getTenantsCount()
              + " (expected: 1 to "
              + TENANTS_MAX
              + ", or none with all_tenants)");
    }
    for (String tenant : given.getTenantsList()) {
      if (!TenantName.isValid(tenant) || tenant.equals(Identity.CREDENTIAL_TENANT)) {
        throw invalid("grant.tenants: invalid tenant name (expected: " + TenantName.RULE + ")");
      }
    }
    return new Grant(
        given.getRightsList().stream().map(TokenMessages::right).collect(Collectors.toSet()),
        Set.copyOf(given.getTenantsList()));
  }

  private static Permission right(io.heliograph.api.v1.Right given) {
    return switch (given) {
      case RIGHT_INGEST -> Permission.INGEST;
      case RIGHT_READ -> Permission.READ;
      case RIGHT_WRITE -> Permission.WRITE;
      case RIGHT_ADMINISTER -> Permission.ADMINISTER;
      case RIGHT_UNSPECIFIED, UNRECOGNIZED ->
          throw invalid("grant.rights: unknown (expected: ingest, read, write or administer)");
    };
  }

  static Optional<Instant> end(long unixNanos, Instant now) {
    if (unixNanos == 0) {
      return Optional.empty();
    }
    Instant end = Instant.EPOCH.plusNanos(unixNanos);
    if (!end.isAfter(now)) {
      throw invalid("end_unix_nano: " + end + " (expected: in the future, before 2262, or 0)");
    }
    return Optional.of(end);
  }

  static StatusRuntimeException invalid(String description) {
    return Status.INVALID_ARGUMENT.withDescription(description).asRuntimeException();
  }
}

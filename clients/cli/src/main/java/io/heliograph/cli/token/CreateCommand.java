package io.heliograph.cli.token;

import io.heliograph.api.v1.CreateTokenRequest;
import io.heliograph.api.v1.CreateTokenResponse;
import io.heliograph.api.v1.Grant;
import io.heliograph.api.v1.Right;
import io.heliograph.api.v1.Token;
import io.heliograph.cli.option.DurationConverter;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.TimeParser;
import io.heliograph.client.HeliographClient;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heliograph tokens create NAME}. */
@Command(name = "create", description = "Creates a token and prints its secret once.")
final class CreateCommand extends ServerCommand {

  /** Keeps the expiry time within 63 bits of nanoseconds. */
  private static final Duration MAX_LIFETIME = Duration.ofDays(36_500);

  private final InstantSource clock;

  @Parameters(paramLabel = "NAME", description = "name of the token's user or application")
  private String name = "";

  @Option(
      names = "--permissions",
      paramLabel = "PERMISSION",
      required = true,
      split = ",",
      converter = Grants.RightConverter.class,
      description = "permissions: ingest, read, write or administer")
  private List<Right> rights = new ArrayList<>();

  @Option(
      names = "--tenants",
      paramLabel = "NAME",
      split = ",",
      description =
          "tenants in which the permissions apply (default: --tenant, or the tenant default)")
  private List<String> tenants = new ArrayList<>();

  @Option(
      names = "--all-tenants",
      description = "grant the permissions in all tenants, including future ones")
  private boolean isForAllTenants;

  @Option(
      names = "--teams",
      paramLabel = "NAME",
      split = ",",
      description = "restrict the token to these teams of its tenant")
  private List<String> teams = new ArrayList<>();

  @Option(
      names = "--for",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description = "time until the token expires, such as 90d (default: never)")
  private @Nullable Duration lifetime;

  CreateCommand(Environment environment) {
    super(environment);
    this.clock = environment.clock();
  }

  @Override
  public Integer call() {
    CreateTokenRequest request =
        CreateTokenRequest.newBuilder()
            .setName(name)
            .setGrant(grant())
            .setEndUnixNano(end())
            .build();
    try (HeliographClient client = server.connect()) {
      CreateTokenResponse created = client.accessService().createToken(request);

      output.print(List.of(created), _ -> output.line(Formats.printable(created.getSecret())));
      Token token = created.getToken();
      output
          .notices()
          .print(
              "token %s: %s in %s; expires: %s; the secret will not be shown again"
                  .formatted(
                      token.getId(),
                      Grants.rights(token.getGrant()),
                      Grants.tenants(token.getGrant()),
                      Grants.end(token.getEndUnixNano())));
      return ExitStatus.FOUND;
    }
  }

  private Grant grant() {
    Grant.Builder grant = Grant.newBuilder().addAllRights(rights).addAllTenants(tenants);
    if (isForAllTenants && !tenants.isEmpty()) {
      throw rejection("--tenants and --all-tenants are mutually exclusive");
    }
    if (!isForAllTenants && tenants.isEmpty()) {
      grant.addTenants(server.tenant().orElse("default"));
    }
    if (!teams.isEmpty()) {
      if (grant.getTenantsCount() != 1) {
        throw rejection("--teams needs exactly one tenant");
      }
      grant.addAllTeams(teams).setTeamTenant(grant.getTenants(0)).clearTenants();
    }
    return grant.setAllTenants(isForAllTenants).build();
  }

  private long end() {
    if (lifetime == null) {
      return 0;
    }
    if (lifetime.compareTo(MAX_LIFETIME) > 0) {
      throw rejection("--for: too long (expected: at most " + MAX_LIFETIME.toDays() + "d)");
    }
    return TimeParser.unixNanos(clock.instant().plus(lifetime));
  }
}

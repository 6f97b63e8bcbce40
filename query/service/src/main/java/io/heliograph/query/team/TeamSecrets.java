package io.heliograph.query.team;

import com.google.protobuf.TextFormat;
import io.heliograph.api.team.OwnerPermissions;
import io.heliograph.api.v1.AlertReceiver;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.query.call.ApiErrors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A secret belongs to a team if its name starts with {@code team.NAME.}. */
public final class TeamSecrets {
  private static final Pattern OF_TEAM = Pattern.compile("team\\.([^.]+)\\..+");
  private static final Pattern REFERENCE = Pattern.compile("\\$\\{secret:([^}]*)}");

  private TeamSecrets() {}

  /** Empty for a secret of the tenant. */
  public static String owner(String secret) {
    Matcher name = OF_TEAM.matcher(secret);
    return name.matches() ? name.group(1) : "";
  }

  public static boolean isVisible(TenantScope scope, String secret) {
    return scope.isAll() || scope.services().teams().contains(owner(secret));
  }

  /** Denies the current RPC unless its caller may change and use a secret. */
  public static void check(String secret) {
    if (!OwnerPermissions.OF_CALL.get().mayAdminister().test(owner(secret))) {
      throw ApiErrors.denied(
          "the secret %s belongs to no team that the caller administers, so the caller can change neither it nor the address that gets it (expected: a name like team.TEAM.NAME)"
              .formatted(secret));
    }
  }

  /** Checks all secrets of an unsaved receiver. In the text format, each value has its own line. */
  public static void check(AlertReceiver receiver) {
    TextFormat.printer()
        .printToString(receiver)
        .lines()
        .flatMap(line -> REFERENCE.matcher(line).results())
        .forEach(match -> check(match.group(1)));
  }
}

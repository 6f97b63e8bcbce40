package io.heliograph.query.team;

import com.google.common.collect.Sets;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.TextFormat;
import com.google.protobuf.util.JsonFormat;
import io.heliograph.api.team.OwnerPermissions;
import io.heliograph.api.v1.AlertReceiver;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.storage.TenantScope;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A secret belongs to a team if its name starts with {@code team.NAME.}. */
public final class TeamSecrets {
  private static final Pattern OF_TEAM = Pattern.compile("team\\.([^.]+)\\..+");
  private static final Pattern REFERENCE = Pattern.compile("\\$\\{secret:([^}]*)}");

  private TeamSecrets() {}

  private static String owner(String secret) {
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
          "the secret %s belongs to no team that the caller administers (expected: a name like team.TEAM.NAME)"
              .formatted(secret));
    }
  }

  /** Checks all secrets of an unsaved receiver. */
  public static void check(AlertReceiver receiver) {
    references(receiver).forEach(TeamSecrets::check);
  }

  /**
   * A receiver may keep the secrets that an administrator of the tenant gave it, because they are
   * bound to its address.
   */
  static void checkReceiver(String json, Optional<String> replaced) {
    Sets.difference(references(json), replaced.map(TeamSecrets::references).orElse(Set.of()))
        .forEach(TeamSecrets::check);
  }

  private static Set<String> references(String json) {
    AlertReceiver.Builder receiver = AlertReceiver.newBuilder();
    try {
      JsonFormat.parser().merge(json, receiver);
    } catch (InvalidProtocolBufferException e) {
      // An invalid receiver sends nothing.
      return Set.of();
    }
    return references(receiver.build());
  }

  /** Searches every field. In the text format, each value has a line of its own. */
  private static Set<String> references(AlertReceiver receiver) {
    return TextFormat.printer()
        .printToString(receiver)
        .lines()
        .flatMap(line -> REFERENCE.matcher(line).results())
        .map(match -> match.group(1))
        .collect(Collectors.toSet());
  }
}

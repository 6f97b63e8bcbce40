package io.heliograph.cli.token;

import io.heliograph.api.v1.Grant;
import io.heliograph.api.v1.Right;
import io.heliograph.cli.text.Formats;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Formats and parses a token's permissions, tenants and expiry time. */
final class Grants {

  /** Parses a permission name. */
  static final class RightConverter implements ITypeConverter<Right> {

    @Override
    public Right convert(String text) {
      return Stream.of(
              Right.RIGHT_INGEST, Right.RIGHT_READ, Right.RIGHT_WRITE, Right.RIGHT_ADMINISTER)
          .filter(right -> permissionName(right).equalsIgnoreCase(text.strip()))
          .findFirst()
          .orElseThrow(() ->
              new TypeConversionException(
                  "'" + text + "' (expected: ingest, read, write or administer)"));
    }
  }

  private Grants() {}

  static String rights(Grant grant) {
    return grant.getRightsList().stream()
        .map(Grants::permissionName)
        .collect(Collectors.joining(","));
  }

  static String tenants(Grant grant) {
    String teams =
        grant.getTeamsCount() == 0
            ? ""
            : grant.getTeamTenant() + " (team " + String.join(",", grant.getTeamsList()) + ")";
    return grant.getAllTenants()
        ? "all tenants"
        : Formats.printable(String.join(",", grant.getTenantsList()) + teams);
  }

  static String end(long unixNanos) {
    return unixNanos == 0 ? "never" : Formats.timeSeconds(unixNanos);
  }

  private static String permissionName(Right right) {
    return right.name().replace("RIGHT_", "").toLowerCase(Locale.ROOT);
  }
}

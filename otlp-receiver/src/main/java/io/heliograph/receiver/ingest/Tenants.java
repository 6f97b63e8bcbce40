package io.heliograph.receiver.ingest;

import io.heliograph.base.tenant.TenantName;
import io.heliograph.base.text.ShortText;
import java.util.Optional;

/** Determines a request's tenant: the one named by a header, or else the default tenant. */
public final class Tenants {

  /** Header (gRPC metadata key) that names the tenant. */
  public static final String HEADER = "x-scope-orgid";

  /** The tenant of requests without the header. */
  public static final String DEFAULT = "default";

  private Tenants() {}

  /** The tenant that a header value names; empty if the value is not a valid tenant name. */
  public static Optional<String> ofHeader(Optional<String> value) {
    if (value.isEmpty()) {
      return Optional.of(DEFAULT);
    }
    return value.filter(Tenants::isAllowedName);
  }

  /** Names that begin with an underscore are reserved for the server. */
  private static boolean isAllowedName(String name) {
    return TenantName.isValid(name) && !name.startsWith("_");
  }

  /** The error message for an invalid {@code value}. */
  public static String describeInvalid(String value) {
    String shown = ShortText.of(value, 80);
    return HEADER
        + ": '"
        + shown.replaceAll("[^ -~…]", "?")
        + "' (expected: "
        + TenantName.RULE
        + "; names that begin with _ are reserved)";
  }
}

package io.heliograph.base.tenant;

/**
 * The data that a read may see: some or all services of one tenant. Every read of a store takes
 * one, so that no caller can omit the scope. Immutable.
 */
public record TenantScope(String tenant, ServiceScope services) {
  /** All data of a tenant, for the server's own work. A query passes on its caller's scope. */
  public static TenantScope all(String tenant) {
    return new TenantScope(tenant, ServiceScope.ALL);
  }

  /** Whether no service is hidden. */
  public boolean isAll() {
    return services.isAll();
  }

  /** Distinguishes scopes in cursors. For a whole tenant, it is the tenant's name. */
  public String key() {
    return isAll() ? tenant : tenant + " " + services.encode();
  }
}

package io.heliograph.query.call;

import io.heliograph.base.tenant.TenantScope;

/** Gives the caller's scope to an RPC that runs without a {@link Call}. */
public final class CallScope {
  private CallScope() {}

  /** The scope of the call that the current thread serves. */
  public static TenantScope current() {
    return CallContext.current().scope();
  }
}

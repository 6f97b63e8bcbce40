/**
 * The names of tenants and services, and the services that a caller may send or read. All values
 * are immutable.
 *
 * <p>Starting points: {@link io.heliograph.base.tenant.TenantScope} and {@link
 * io.heliograph.base.tenant.ServiceId}.
 */
@NullMarked
package io.heliograph.base.tenant;

import org.jspecify.annotations.NullMarked;

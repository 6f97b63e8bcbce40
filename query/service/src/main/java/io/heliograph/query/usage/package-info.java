/**
 * The usage of tenants, and the savings from dropping data.
 *
 * <p>Starting points: {@link io.heliograph.query.usage.UsageReports} answers; {@link
 * io.heliograph.query.usage.TenantAccounts} is provided by the server.
 */
@NullMarked
package io.heliograph.query.usage;

import org.jspecify.annotations.NullMarked;

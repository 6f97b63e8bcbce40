/**
 * The usage of tenants, and the savings from dropping data.
 *
 * <p>Starting points: {@link io.heliograph.query.usage.UsageReports} builds the reports, and the
 * server provides {@link io.heliograph.query.usage.TenantAccounts}.
 */
@NullMarked
package io.heliograph.query.usage;

import org.jspecify.annotations.NullMarked;

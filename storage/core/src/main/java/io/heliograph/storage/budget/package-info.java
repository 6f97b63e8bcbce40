/**
 * Resource limits: the time, bytes and memory of a query, and the rates of tenants.
 *
 * <p>Starting point: {@link io.heliograph.storage.budget.SearchBudget}.
 */
@NullMarked
package io.heliograph.storage.budget;

import org.jspecify.annotations.NullMarked;

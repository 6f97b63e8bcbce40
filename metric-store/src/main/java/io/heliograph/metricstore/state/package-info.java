/**
 * The store's current state: tenants, their blocks and generations, and the changes to them.
 *
 * <p>Entry points: {@link io.heliograph.metricstore.state.BlockCatalog}, which commits changes, and
 * {@link io.heliograph.metricstore.state.TenantView}, where reads start. Views are immutable and
 * replaced as a whole. {@link io.heliograph.metricstore.state.SealedBlocks} offers blocks to an
 * object store.
 */
@NullMarked
package io.heliograph.metricstore.state;

import org.jspecify.annotations.NullMarked;

/**
 * The version of a cluster, and the gate behind which new formats wait during a rolling upgrade.
 * Start at {@link io.heliograph.base.upgrade.ClusterVersion}. No type has a thread.
 */
@NullMarked
package io.heliograph.base.upgrade;

import org.jspecify.annotations.NullMarked;

/**
 * Decides which partitions and blocks the stores drop. See docs/adr/0041-lifetime-of-data.md.
 *
 * <p>{@link io.heliograph.storage.lifetime.Lifetime} defines expiry by age, and {@link
 * io.heliograph.storage.lifetime.SizeLimits} applies the size limits. Both run on the thread on
 * which a store drops data.
 */
@NullMarked
package io.heliograph.storage.lifetime;

import org.jspecify.annotations.NullMarked;

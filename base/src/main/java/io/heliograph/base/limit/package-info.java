/**
 * The use of limits, as operators see it. Start with {@link io.heliograph.base.limit.LimitSource}.
 * This package has no threads.
 */
@NullMarked
package io.heliograph.base.limit;

import org.jspecify.annotations.NullMarked;

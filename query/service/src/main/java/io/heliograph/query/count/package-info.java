/** Counts per tenant since the start, in bounded memory. */
@NullMarked
package io.heliograph.query.count;

import org.jspecify.annotations.NullMarked;

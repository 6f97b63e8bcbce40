/**
 * Requests that nobody should make: as large, as deep and as expensive as the languages allow, and
 * more. Starting point: {@link io.heliograph.testkit.hostile.HostileRequests}.
 */
@NullMarked
package io.heliograph.testkit.hostile;

import org.jspecify.annotations.NullMarked;

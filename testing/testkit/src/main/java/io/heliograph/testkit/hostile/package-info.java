/**
 * Hostile requests for testing query limits: as large, deeply nested and expensive as the languages
 * allow, and beyond. Start with {@link io.heliograph.testkit.hostile.HostileRequests}.
 */
@NullMarked
package io.heliograph.testkit.hostile;

import org.jspecify.annotations.NullMarked;

/**
 * Builds and reads the small messages that most calls have: {@link
 * io.heliograph.api.message.TimeRanges} and {@link io.heliograph.api.message.KeyValues}. Both are
 * thread-safe.
 */
@NullMarked
package io.heliograph.api.message;

import org.jspecify.annotations.NullMarked;

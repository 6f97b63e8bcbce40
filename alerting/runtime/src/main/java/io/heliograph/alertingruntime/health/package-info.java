/**
 * Reports the background checks that fail. Start at {@link
 * io.heliograph.alertingruntime.health.CheckHealth}.
 *
 * <p>It has no thread: each check reports from its own.
 */
@NullMarked
package io.heliograph.alertingruntime.health;

import org.jspecify.annotations.NullMarked;

/**
 * Computes when a rule would have fired. Starting point: {@link
 * io.heliograph.alerting.preview.Firings}. Everything is immutable.
 */
@NullMarked
package io.heliograph.alerting.preview;

import org.jspecify.annotations.NullMarked;

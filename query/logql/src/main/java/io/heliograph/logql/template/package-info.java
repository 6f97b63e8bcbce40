/**
 * The templates of {@code line_format} and {@code label_format}: Go's, with all functions that
 * Loki's documentation lists.
 *
 * <p>Starting points: {@link io.heliograph.logql.template.Template} is one, {@link
 * io.heliograph.logql.template.Scope} what it sees. Templates are thread-safe.
 */
@NullMarked
package io.heliograph.logql.template;

import org.jspecify.annotations.NullMarked;

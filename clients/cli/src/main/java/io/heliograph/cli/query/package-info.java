/**
 * Tells typed queries apart: languages have braces, words have none.
 *
 * <p>Starting points: {@link io.heliograph.cli.query.TraceQuery} and {@link
 * io.heliograph.cli.query.LogQuery}. Stateless.
 */
@NullMarked
package io.heliograph.cli.query;

import org.jspecify.annotations.NullMarked;

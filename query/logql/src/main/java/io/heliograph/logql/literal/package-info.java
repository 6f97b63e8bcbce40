/**
 * Parsers for LogQL literals: numbers with units, IP addresses, JSON paths, patterns and regular
 * expressions. Label values are parsed by the same rules.
 *
 * <p>Entry points: {@link io.heliograph.logql.literal.ByteSize}, {@link
 * io.heliograph.logql.literal.TextRegex}. Parsed literals are immutable; {@link
 * io.heliograph.logql.literal.TextPredicate}s are confined to one thread.
 */
@NullMarked
package io.heliograph.logql.literal;

import org.jspecify.annotations.NullMarked;

/**
 * The small languages that LogQL's literals are written in: numbers with units, addresses, paths,
 * patterns, regular expressions. The values of labels are read by the same rules.
 *
 * <p>Starting points: {@link io.heliograph.logql.literal.ByteSize}, {@link
 * io.heliograph.logql.literal.TextRegex}. Parsed literals are immutable; {@link
 * io.heliograph.logql.literal.TextPredicate}s and {@link io.heliograph.logql.literal.JsonCursor}s
 * are confined to one thread.
 */
@NullMarked
package io.heliograph.logql.literal;

import org.jspecify.annotations.NullMarked;

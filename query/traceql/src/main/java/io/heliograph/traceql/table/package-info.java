/**
 * Tables of spans, and the values that queries read from them or compute for them.
 *
 * <p>Starting points: {@link io.heliograph.traceql.table.SpanTable} is what a store gives, {@link
 * io.heliograph.traceql.table.TableView} adds the computed fields. An {@code Operand} is a {@code
 * Column} in each table. A table is confined to the thread that evaluates it.
 */
@NullMarked
package io.heliograph.traceql.table;

import org.jspecify.annotations.NullMarked;

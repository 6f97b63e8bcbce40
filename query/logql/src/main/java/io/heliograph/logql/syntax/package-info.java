/**
 * LogQL as text and as a tree: the language of Loki 3.8, in which no selector needs a condition.
 *
 * <p>Starting points: {@link io.heliograph.logql.syntax.Parser} reads a query, {@link
 * io.heliograph.logql.syntax.Expr} is what it becomes, {@link io.heliograph.logql.syntax.Printer}
 * and {@link io.heliograph.logql.syntax.LinePrinter} write it again. Trees are immutable;
 * everything else is confined to the thread that parses or prints.
 */
@NullMarked
package io.heliograph.logql.syntax;

import org.jspecify.annotations.NullMarked;

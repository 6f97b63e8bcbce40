/**
 * An implementation of Go's {@code text/template}, for alert annotations and LogQL format stages.
 *
 * <p>Start with {@link io.heliograph.templates.GoTemplate}. A {@link
 * io.heliograph.templates.Dialect} adds functions and variables. Internally, {@code Lexer} and
 * {@code Parser} build a tree of {@code TemplateNode}s and {@code Term}s. A {@code
 * TemplateExecution} evaluates the tree and limits its steps, nesting depth and output length.
 *
 * <p>Values are strings, longs, doubles, booleans, times, durations, lists, maps with string keys,
 * {@link io.heliograph.templates.Struct}s and {@link io.heliograph.templates.TemplateValues#NIL}.
 * They are plain objects without wrappers, because a template may run for every log line.
 *
 * <p>Templates are thread-safe; an execution is confined to one thread.
 */
@NullMarked
package io.heliograph.templates;

import org.jspecify.annotations.NullMarked;

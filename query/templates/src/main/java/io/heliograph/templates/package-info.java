/**
 * Go's {@code text/template}, which alerts' annotations and LogQL's line formats are written in.
 *
 * <p>Starting points: {@link io.heliograph.templates.GoTemplate} is one, {@link
 * io.heliograph.templates.Dialect} what its user adds: functions and variables. Within, a {@code
 * Lexer} and a {@code Parser} make a tree of {@code Node}s and {@code Term}s. An {@code Execution}
 * writes a text with it, and keeps every template from taking all time, stack or memory.
 *
 * <p>Values are strings, longs, doubles, booleans, times, durations, lists, maps with strings as
 * keys, {@link io.heliograph.templates.Struct}s and {@link io.heliograph.templates.Values#NIL}.
 * They are plain objects, as a template may be used for each line of a log.
 *
 * <p>Templates are thread-safe; an execution is confined to one thread.
 */
@NullMarked
package io.heliograph.templates;

import org.jspecify.annotations.NullMarked;

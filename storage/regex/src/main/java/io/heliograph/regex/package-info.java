/**
 * Regular expressions over UTF-8 bytes, in linear time and bounded memory.
 *
 * <p>Starting point: {@link io.heliograph.regex.Regex}. {@code Parser} parses an expression, {@code
 * Compiler} builds a nondeterministic automaton from it, {@code Dfa} lazily converts that to a
 * deterministic one. {@link io.heliograph.regex.Requirement} describes the literals that every
 * match contains, and {@link io.heliograph.regex.ByteSearch} searches for them. Matchers are
 * confined to one thread; everything else is immutable.
 */
@NullMarked
package io.heliograph.regex;

import org.jspecify.annotations.NullMarked;

/**
 * Answers of the API as people read them, an answer a class. The terminal and the tools for
 * language models show the same.
 *
 * <p>Starting points: {@link io.heliograph.cli.view.CorrelatedTrace} for a trace, {@link
 * io.heliograph.cli.view.ChangesView} for an answer of several parts. Stateless or confined to the
 * thread that prints.
 */
@NullMarked
package io.heliograph.cli.view;

import org.jspecify.annotations.NullMarked;

/**
 * Documents that people keep on the server.
 *
 * <p>Starting points: {@link io.heliograph.query.document.DocumentApi} serves them, {@link
 * io.heliograph.query.document.NoteApi} the notes on times among them; {@link
 * io.heliograph.query.document.DocumentChanges} is what the server provides to change them.
 */
@NullMarked
package io.heliograph.query.document;

import org.jspecify.annotations.NullMarked;

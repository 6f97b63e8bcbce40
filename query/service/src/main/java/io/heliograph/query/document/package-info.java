/**
 * Documents that users store on the server, such as dashboards, notes and secrets.
 *
 * <p>Starting points: {@link io.heliograph.query.document.DocumentApi} serves documents, and {@link
 * io.heliograph.query.document.NoteApi} serves notes (chart annotations). The server provides
 * {@link io.heliograph.query.document.DocumentChanges} to write them.
 */
@NullMarked
package io.heliograph.query.document;

import org.jspecify.annotations.NullMarked;

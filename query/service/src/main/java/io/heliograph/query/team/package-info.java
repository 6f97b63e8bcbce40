/**
 * Teams, and the documents and secrets that they own.
 *
 * <p>Starting points: {@link io.heliograph.query.team.Teams} reads their definitions, and {@link
 * io.heliograph.query.team.DocumentOwners} decides who sees and changes a document. Both run on
 * their callers' threads.
 */
@NullMarked
package io.heliograph.query.team;

import org.jspecify.annotations.NullMarked;

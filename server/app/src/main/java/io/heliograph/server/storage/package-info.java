/**
 * The data directory, the stores in it, and the agents that feed them from the log.
 *
 * <p>Starting points: {@link io.heliograph.server.storage.Storage} opens the stores, {@link
 * io.heliograph.server.storage.ConsumerAgents} runs a thread for each, {@link
 * io.heliograph.server.storage.DataSnapshots} copies them.
 */
@NullMarked
package io.heliograph.server.storage;

import org.jspecify.annotations.NullMarked;

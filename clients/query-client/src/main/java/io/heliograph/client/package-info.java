/**
 * The Java client for the query API.
 *
 * <p>Start with {@link io.heliograph.client.HeliographClient}. Responses are the API's protobuf
 * messages. Streamed and paginated results are iterators that fetch on demand.
 */
@NullMarked
package io.heliograph.client;

import org.jspecify.annotations.NullMarked;

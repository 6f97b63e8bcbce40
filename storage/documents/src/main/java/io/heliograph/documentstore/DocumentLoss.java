package io.heliograph.documentstore;

import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.blocker.Remedy;

/**
 * Consecutive commits of one server that no readable file contains. Immutable.
 *
 * @param firstCommit the first lost commit
 * @param lastCommit the last lost commit, inclusive
 */
public record DocumentLoss(long firstCommit, long lastCommit) {

  /** The name by which an operator accepts the loss, such as {@code 5-9}. */
  public String id() {
    return firstCommit + "-" + lastCommit;
  }

  /** The file's content is unknown, so this names everything that it can have had. */
  public Blocker blocker() {
    return new Blocker(
        "document loss with ID "
            + id()
            + ": a file of the document store is missing or corrupt. Revoked tokens may have returned, and any"
            + " tenant's retention rules, kept traces, alerting rules, dashboards, secrets and teams,"
            + " or the shard map, may be missing or outdated. This server rejects older tokens and"
            + " sessions, expires no data, plans no thinning and takes no snapshot",
        Remedy.RESTORE_DOCUMENTS);
  }
}

package io.heliograph.alerting.notification;

/** Why something waits in an {@link Outbox}. Called by the thread of that. */
interface Errand {

  /** Of a server that is alone: wanted until it is given up, and noted nowhere. */
  Errand UNCONDITIONAL =
      new Errand() {
        @Override
        public boolean isWanted() {
          return true;
        }

        @Override
        public void onTaken() {}
      };

  /** Asked before each attempt; what is not wanted any more is forgotten. */
  boolean isWanted();

  /** The receiver has taken it. */
  void onTaken();
}

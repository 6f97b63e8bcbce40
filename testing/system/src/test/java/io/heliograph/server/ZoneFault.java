package io.heliograph.server;

/** Faults that the soak test injects into a zone, in the order of a round. */
enum ZoneFault {
  CUT_HOLDER(Kind.CUT, true, false),
  CUT_LEADER(Kind.CUT, false, true),
  CUT_BOTH(Kind.CUT, true, true),
  KILL_LEADER(Kind.KILL_BROKER, false, true),
  KILL_FOLLOWER(Kind.KILL_BROKER, false, false),
  KILL_HOLDER(Kind.KILL_SERVER, true, false),
  KILL_BOTH(Kind.KILL_BOTH, true, true),
  PAUSE_HOLDER(Kind.PAUSE, true, false),
  EMPTY_SERVER(Kind.EMPTY, false, false);

  /** The kind of fault. */
  enum Kind {
    CUT("cut off"),
    KILL_BROKER("broker killed"),
    KILL_SERVER("server killed"),
    KILL_BOTH("broker and server killed"),
    PAUSE("server paused for 20 s"),
    EMPTY("server killed and emptied");

    final String text;

    Kind(String text) {
      this.text = text;
    }

    boolean hitsServer() {
      return this != KILL_BROKER;
    }

    boolean hitsBroker() {
      return this == CUT || this == KILL_BROKER || this == KILL_BOTH;
    }
  }

  final Kind kind;

  /** Whether it is aimed at the zone whose server holds the lease. */
  final boolean isAtHolder;

  /** Whether the zone's broker leads the partition. */
  final boolean isAtLeader;

  ZoneFault(Kind kind, boolean isAtHolder, boolean isAtLeader) {
    this.kind = kind;
    this.isAtHolder = isAtHolder;
    this.isAtLeader = isAtLeader;
  }
}

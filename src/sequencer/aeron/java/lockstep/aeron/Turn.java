package lockstep.aeron;

import org.agrona.concurrent.UnsafeBuffer;

/** The parameters that C++ sets for one duty cycle of the consensus module: see AeronTurn. */
final class Turn {
  private static final int BYTES = 80;

  private final UnsafeBuffer fields = new UnsafeBuffer(0, 0);

  void wrap(final long address) {
    fields.wrap(address, BYTES);
  }

  long uncountedNs() {
    return fields.getLong(0);
  }

  boolean givesUp() {
    return fields.getLong(8) != 0;
  }

  long electionTimeoutNs() {
    return fields.getLong(16);
  }

  long stepTimeoutNs() {
    return fields.getLong(24);
  }

  long heartbeatTimeoutNs() {
    return fields.getLong(32);
  }

  long floorTerm() {
    return fields.getLong(40);
  }

  long floorPosition() {
    return fields.getLong(48);
  }

  long floorNewestTerm() {
    return fields.getLong(56);
  }

  int exitedLeader() {
    return (int) fields.getLong(64);
  }

  long heartbeatIntervalNs() {
    return fields.getLong(72);
  }
}

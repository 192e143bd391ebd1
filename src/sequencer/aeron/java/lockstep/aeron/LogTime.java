package lockstep.aeron;

/**
 * The consensus module's clock. It stamps entries with log time, but measures time-outs with a
 * steady clock. Log time comes from log_clock.h, as on a standalone node.
 *
 * <p>Threads: the sequencer thread.
 */
final class LogTime extends SteadyClock {
  /** Log time minus steady time, at the last reading. */
  private long aheadNs;

  private long uncountedNs;

  /**
   * Call this before each duty cycle of the consensus module. uncountedNs: see listening_clock.h.
   */
  void beginTurn(final long uncountedNs) {
    this.uncountedNs = uncountedNs;
  }

  /** Implemented in log_time.cc. */
  private static native long nowNs();

  @Override
  public long time() {
    final long now = nowNs();
    aheadNs = now - timeNanos();
    return now;
  }

  /**
   * Converts a log time so that it can be compared with timeNanos. Aeron converts the start time of
   * a duty cycle, and compares it with the times at which it last heard from other members.
   */
  @Override
  public long convertToNanos(final long time) {
    return time - aheadNs - uncountedNs;
  }
}

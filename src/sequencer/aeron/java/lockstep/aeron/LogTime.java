package lockstep.aeron;

/**
 * The consensus module's clock. It writes the log's time into the log, but measures time-outs with
 * a clock that runs evenly.
 *
 * <p>The log's time is that of log_clock.h, as on a node without a cluster. Thread: the consensus
 * module's.
 */
final class LogTime extends SteadyClock {
  /** The log's time minus the even clock's, at the last reading. */
  private long aheadNs;

  private long uncountedNs;

  /** Call this before each turn of the consensus module. uncountedNs: see listening_clock.h. */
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
   * Converts a time of the log so that it can be compared with timeNanos. Aeron converts the time at
   * which a turn begins, and compares it with the times at which it last heard of other members.
   */
  @Override
  public long convertToNanos(final long time) {
    return time - aheadNs - uncountedNs;
  }
}

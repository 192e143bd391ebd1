package lockstep.aeron;

import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;

/**
 * Waits for a step within an operation, such as a response from the driver or the archive. Those
 * two sleep while idle, and may share the waiting thread, so every wait makes them run.
 *
 * <p>Threads: any. Threads that share an instance only disturb each other's pauses.
 */
class StepIdle implements IdleStrategy {
  private static final long MIN_PAUSE_NS = 20_000;
  private static final long MAX_PAUSE_NS = 1_000_000;

  private long pauseNs = MIN_PAUSE_NS;

  @Override
  public void idle(final int workCount) {
    if (workCount <= 0) {
      idle();
    }
  }

  @Override
  public void idle() {
    if (!Node.advanceIo()) {
      LockSupport.parkNanos(pauseNs);
      pauseNs = Math.min(pauseNs + pauseNs / 4, MAX_PAUSE_NS);
    }
  }

  @Override
  public void reset() {
    pauseNs = MIN_PAUSE_NS;
  }
}

package lockstep.aeron;

import org.agrona.concurrent.AgentInvoker;

/**
 * Runs the media driver for the archive, which shares its thread. The archive invokes the driver
 * three times per duty cycle. If no socket is readable, once is enough. Otherwise the driver runs
 * all three times, so that the archive can record larger batches.
 */
final class DriverTurns extends AgentInvoker {
  private static final int CALLS_PER_CYCLE = 3;

  private final AgentInvoker driver;
  private int calls;

  DriverTurns(final AgentInvoker driver) {
    super(Throwable::printStackTrace, null, driver.agent());
    this.driver = driver;
  }

  /** Starts a duty cycle of the archive. The next invocation runs the driver. */
  void begin() {
    calls = 0;
  }

  /** The archive invokes the driver repeatedly while it waits for it, so every third call runs. */
  @Override
  public int invoke() {
    return calls++ % CALLS_PER_CYCLE == 0 || QuietSockets.readable != 0 ? driver.invoke() : 0;
  }
}

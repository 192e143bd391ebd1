package lockstep.aeron;

import io.aeron.driver.MediaDriver;
import java.util.Queue;
import org.agrona.concurrent.AgentInvoker;

/**
 * Runs the media driver for the archive, which shares its thread. The archive invokes the driver
 * three times per duty cycle. Usually once is enough. While many packets arrive, the driver runs
 * all three times, so that the archive can record larger batches.
 */
final class DriverTurns extends AgentInvoker {
  private static final int CALLS_PER_CYCLE = 3;

  private final AgentInvoker driver;
  private final HelperIdle resolver;
  private final Queue<?> resolverTasks;
  private int calls;
  private boolean runsEveryCall;

  /** `resolver` belongs to the driver's thread that resolves the addresses of new channels. */
  DriverTurns(final MediaDriver driver, final HelperIdle resolver)
      throws ReflectiveOperationException {
    super(Throwable::printStackTrace, null, driver.sharedAgentInvoker().agent());
    this.driver = driver.sharedAgentInvoker();
    this.resolver = resolver;
    resolverTasks = (Queue<?>) Internals.valueOf(driver.context(), "asyncTaskQueue");
  }

  /** Starts a duty cycle of the archive. The next invocation runs the driver. */
  void begin(final boolean runsEveryCall) {
    this.runsEveryCall = runsEveryCall;
    calls = 0;
  }

  /** Stands in for the duty cycle of an archive that has its own threads. */
  int runCycle() {
    int work = 0;
    for (int call = 0; call < CALLS_PER_CYCLE; call++) {
      work += invoke();
    }
    return work;
  }

  /** The archive invokes the driver repeatedly while it waits for it, so every third call runs. */
  @Override
  public int invoke() {
    if (calls++ % CALLS_PER_CYCLE != 0 && !runsEveryCall) {
      return 0;
    }
    final int work = driver.invoke();
    if (!resolverTasks.isEmpty()) {
      resolver.wake();
    }
    return work;
  }
}

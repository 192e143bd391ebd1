package lockstep.aeron;

import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.agrona.concurrent.IdleStrategy;

/**
 * Lets one of Aeron's helper threads sleep for long, because another thread wakes it when needed.
 *
 * <p>Threads: one sleeper; any thread may call wake.
 */
final class HelperIdle implements IdleStrategy {
  private final LongSupplier pauseNs;
  private final Runnable afterWork;
  private volatile Thread sleeper;

  HelperIdle(final LongSupplier pauseNs) {
    this(pauseNs, () -> {});
  }

  HelperIdle(final LongSupplier pauseNs, final Runnable afterWork) {
    this.pauseNs = pauseNs;
    this.afterWork = afterWork;
  }

  void wake() {
    if (sleeper != Thread.currentThread()) {
      LockSupport.unpark(sleeper);
    }
  }

  @Override
  public void idle(final int workCount) {
    if (workCount <= 0) {
      idle();
    } else {
      afterWork.run();
    }
  }

  @Override
  public void idle() {
    if (sleeper == null) {
      sleeper = Thread.currentThread(); // then look for work again: an earlier wake had no effect
    } else {
      LockSupport.parkNanos(pauseNs.getAsLong());
    }
  }

  @Override
  public void reset() {}
}

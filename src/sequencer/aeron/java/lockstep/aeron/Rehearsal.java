package lockstep.aeron;

import io.aeron.archive.Archive;
import io.aeron.cluster.ClusterControl;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.logbuffer.Header;
import java.io.File;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.agrona.IoUtil;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Becomes the leader of a separate one-node cluster twice, takes a snapshot and writes to the log.
 * This makes the JVM load the classes that a node needs, for class_archive.h. It runs in its own
 * process.
 *
 * <p>Uses its own driver, archive and in-memory directory, and removes them at the end.
 * Threads: the caller's thread, and two new threads with the same priority.
 */
final class Rehearsal {
  private static final int TERM_BYTES = 64 * 1024;
  private static final int ENTRIES = 2_000;
  private static final int ENTRY_BYTES = 256;
  private static final int ATTEMPTS = 3;
  private static final long PAUSE_NS = 50_000;
  private static final long LIMIT_NS = TimeUnit.MINUTES.toNanos(2);

  private final Settings settings;
  private volatile Throwable lastError;
  private final ErrorHandler errors = ex -> lastError = ex;
  private final long deadline = System.nanoTime() + LIMIT_NS;
  private volatile boolean ended;

  private Rehearsal(final Settings settings) {
    this.settings = settings;
  }

  /** Happens rarely, on a busy machine. A rehearsal keeps no state, so it can be retried. */
  private static final class ModuleEnded extends IllegalStateException {
    private static final long serialVersionUID = 1;

    ModuleEnded(final Throwable lastError) {
      super("its consensus module has stopped; last error: " + lastError);
    }
  }

  /** Remembers which session is open, as the exchange's service does. */
  private static final class Service extends QuietService {
    volatile long openSession = ExchangeService.NO_SESSION;
    volatile int entries;

    @Override
    public void onSessionOpen(final ClientSession session, final long timestamp) {
      openSession = session.id();
    }

    @Override
    public void onSessionMessage(
        final ClientSession session,
        final long timestamp,
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final Header header) {
      entries = entries + 1;
    }
  }

  /** Returns when the rehearsal is over. `text` holds the node's own settings. */
  static void run(final String text) throws Exception {
    final Settings real = new Settings(text);
    // Use the driver's directory: if this process dies, the next one removes it.
    final File directory = new File(real.text("aeron.dir"), "rehearsal");
    final Settings own =
        real.with("aeron.dir", directory + "/driver")
            .with("archive.dir", directory + "/archive")
            .with("cluster.dir", directory + "/cluster")
            .with("host", "127.0.0.1")
            .with("member", "0")
            .with("members", "0,127.0.0.1:0,127.0.0.1:0,127.0.0.1:0,127.0.0.1:0,127.0.0.1:0")
            .with("log.term.bytes", Integer.toString(TERM_BYTES))
            .with("ipc.term.bytes", Integer.toString(TERM_BYTES))
            .with("segment.bytes", Integer.toString(TERM_BYTES))
            .with("file.sync", "0");
    for (int attempt = 1; ; attempt++) {
      try {
        new Rehearsal(own).run();
        return;
      } catch (final ModuleEnded ended) {
        if (attempt == ATTEMPTS) {
          throw ended;
        }
        System.err.println("aeron: retrying the rehearsal: " + ended.getMessage());
      } finally {
        IoUtil.delete(directory, true);
      }
    }
  }

  private void run() throws Exception {
    try (MediaDriver driver = MediaDriver.launch(Contexts.driver(settings, errors));
        Archive archive =
            Archive.launch(
                Contexts.archive(settings, driver.sharedAgentInvoker(), errors)
                    .controlChannel(null)
                    .controlChannelEnabled(false))) {
      final Thread io =
          new Thread(() -> runIo(driver.sharedAgentInvoker(), archive.invoker()), "rehearsal-io");
      io.setDaemon(true);
      io.start();
      try {
        lead();
        lead(); // with an existing log, as after a leader change
      } finally {
        ended = true;
        io.join();
      }
    }
  }

  private void runIo(final AgentInvoker driver, final AgentInvoker archive) {
    while (!ended) {
      if (driver.invoke() + archive.invoke() == 0) {
        LockSupport.parkNanos(PAUSE_NS);
      }
    }
  }

  private void lead() {
    final Service service = new Service();
    final ClusteredServiceContainer container =
        ClusteredServiceContainer.launch(
            Contexts.service(settings, errors)
                .clusteredService(service)
                .terminationHook(() -> {}));
    try (ConsensusModule module =
        ConsensusModule.launch(
            Contexts.consensus(settings, errors)
                .useAgentInvoker(true)
                .terminationHook(() -> {}))) {
      final ConsensusModule.Context context = module.context();
      final AgentInvoker consensus = module.conductorAgentInvoker();
      while (context.electionStateCounter().get() != ElectionState.CLOSED.code()) {
        dutyCycle(consensus);
      }
      final Ingress ingress = new Ingress(context.aeron(), 2 * TERM_BYTES, context.idleStrategy());
      service.openSession = ExchangeService.NO_SESSION;
      while (service.openSession == ExchangeService.NO_SESSION) {
        ingress.connect();
        dutyCycle(consensus);
      }
      ClusterControl.ToggleState.SNAPSHOT.toggle(context.controlToggleCounter());
      while (context.snapshotCounter().get() == 0) {
        dutyCycle(consensus);
      }
      final UnsafeBuffer entry = new UnsafeBuffer(ByteBuffer.allocateDirect(ENTRY_BYTES));
      final int before = service.entries;
      for (int sent = 0; service.entries - before < ENTRIES; ) {
        if (sent < ENTRIES
            && ingress.append(
                    entry.addressOffset(),
                    ENTRY_BYTES,
                    context.leadershipTermIdCounter().get(),
                    service.openSession)
                > 0) {
          sent++;
        }
        dutyCycle(consensus);
      }
    } finally {
      container.close();
    }
  }

  private void dutyCycle(final AgentInvoker consensus) {
    if (consensus.invoke() == 0) {
      LockSupport.parkNanos(PAUSE_NS);
    }
    if (consensus.isClosed()) {
      throw new ModuleEnded(lastError);
    }
    if (System.nanoTime() > deadline) {
      throw new IllegalStateException("the rehearsal timed out");
    }
  }
}

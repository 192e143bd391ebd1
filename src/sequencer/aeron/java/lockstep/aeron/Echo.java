package lockstep.aeron;

import io.aeron.Image;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.logbuffer.BufferClaim;
import io.aeron.logbuffer.Header;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.YieldingIdleStrategy;

/**
 * Measures the baseline against which `lockstep bench cluster` compares the exchange: a cluster
 * member built only from Aeron's own components. Its service echoes what it receives, and a client
 * on the leader sends commands. It contains no exchange code and no C++.
 *
 * <p>A command is `command.bytes` long, and many go into one message, as in the exchange. Each
 * starts with its intended send time. The first command of a message also holds the command count.
 */
final class Echo {
  private static final int COUNT = Long.BYTES;
  private static final int WARM_UP_ORDERS = 400_000;

  private final Settings settings;
  private final ErrorHandler errors = Throwable::printStackTrace;
  private final int commandBytes;
  private final BufferClaim claim = new BufferClaim();
  private final UnsafeBuffer commands;
  private AeronCluster client;
  private long[] latencies = new long[0];
  private int measured;
  private long responses;

  private Echo(final Settings settings) {
    this.settings = settings;
    commandBytes = settings.integer("command.bytes");
    commands = new UnsafeBuffer(new byte[settings.integer("mtu")]);
  }

  private static final class Service extends QuietService {
    private Cluster cluster;

    @Override
    public void onStart(final Cluster cluster, final Image snapshotImage) {
      this.cluster = cluster;
    }

    @Override
    public void onSessionMessage(
        final ClientSession session,
        final long timestamp,
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final Header header) {
      while (session.offer(buffer, offset, length) < 0) {
        cluster.idleStrategy().idle();
      }
    }
  }

  /** Runs until the process is killed. The leader prints its figures. */
  static void run(final String text) throws Exception {
    new Echo(new Settings(text)).run();
  }

  private IdleStrategy idle() {
    return settings.flag("yields")
        ? new YieldingIdleStrategy()
        : new BackoffIdleStrategy(
            10, 20, TimeUnit.MICROSECONDS.toNanos(1), TimeUnit.MICROSECONDS.toNanos(100));
  }

  private void run() throws Exception {
    final MediaDriver driver = MediaDriver.launch(Contexts.driver(settings, errors));
    final AgentInvoker cycles = driver.sharedAgentInvoker();
    if (settings.integer("file.sync") == 0) {
      final AgentInvoker archive =
          Archive.launch(Contexts.archive(settings, cycles, errors)).invoker();
      startIo(cycles, archive::invoke);
    } else {
      // As in a node, syncs do not hold up the driver.
      startIo(cycles, () -> 0);
      Archive.launch(
          Contexts.archive(settings, null, errors)
              .threadingMode(ArchiveThreadingMode.SHARED)
              .idleStrategySupplier(this::idle));
    }
    ClusteredServiceContainer.launch(
        Contexts.service(settings, errors)
            .clusteredService(new Service())
            .idleStrategySupplier(this::idle));
    final ConsensusModule.Context context =
        Contexts.consensus(settings, errors).idleStrategySupplier(this::idle);
    ConsensusModule.launch(context);
    while (context.electionStateCounter().get() != ElectionState.CLOSED.code()
        || context.clusterNodeRoleCounter().get() != Cluster.Role.LEADER.code()) {
      Thread.sleep(10);
    }
    client =
        AeronCluster.connect(
            new AeronCluster.Context()
                .aeronDirectoryName(settings.text("aeron.dir"))
                .ingressChannel("aeron:ipc?term-length=" + settings.text("ipc.term.bytes"))
                .egressChannel("aeron:ipc?term-length=" + settings.text("ipc.term.bytes"))
                .egressListener(this::onEcho));
    flood(WARM_UP_ORDERS);
    atRate();
    final long orders = settings.number("orders");
    final long start = System.nanoTime();
    flood(orders);
    final double seconds = (System.nanoTime() - start) / 1e9;
    System.out.printf(
        "figures p50_ns=%d p99_ns=%d orders_per_second=%d%n",
        latencies[latencies.length / 2],
        latencies[latencies.length * 99 / 100],
        (long) (orders / seconds));
    Thread.sleep(TimeUnit.HOURS.toMillis(1));
  }

  private void startIo(final AgentInvoker driver, final IntSupplier archive) {
    final Thread io = new Thread(() -> runIo(driver, archive), "aeron-io");
    io.setDaemon(true);
    io.start();
  }

  private void runIo(final AgentInvoker driver, final IntSupplier archive) {
    final IdleStrategy idle = idle();
    while (!driver.isClosed()) {
      idle.idle(driver.invoke() + archive.getAsInt());
    }
  }

  private void onEcho(
      final long session,
      final long timestamp,
      final DirectBuffer buffer,
      final int offset,
      final int length,
      final Header header) {
    responses += buffer.getInt(offset + COUNT);
    if (measured < latencies.length) {
      latencies[measured++] = System.nanoTime() - buffer.getLong(offset);
    }
  }

  private void send(final int count, final long intendedNs) {
    commands.putLong(0, intendedNs);
    commands.putInt(COUNT, count);
    final int length = count * commandBytes;
    while (client.tryClaim(length, claim) < 0) {
      client.pollEgress();
    }
    claim
        .buffer()
        .putBytes(claim.offset() + AeronCluster.SESSION_HEADER_LENGTH, commands, 0, length);
    claim.commit();
  }

  /** Sends one command per message, on a fixed schedule. */
  private void atRate() {
    final double gapNs = 1e9 / settings.number("rate");
    final int count = (int) (settings.number("rate") * settings.number("seconds"));
    final IdleStrategy idle = idle();
    latencies = new long[count];
    measured = 0;
    final long start = System.nanoTime();
    for (int sent = 0; sent < count || measured < count; ) {
      final long due = start + (long) (sent * gapNs);
      if (sent < count && System.nanoTime() >= due) {
        send(1, due);
        sent++;
      } else {
        idle.idle(client.pollEgress());
      }
    }
    Arrays.sort(latencies);
  }

  /** Keeps a fixed number of commands in flight, and sends as many as possible in each message. */
  private void flood(final long orders) {
    final int window = settings.integer("in.flight");
    final int maxPerMessage =
        (client.ingressPublication().maxPayloadLength() - AeronCluster.SESSION_HEADER_LENGTH)
            / commandBytes;
    final IdleStrategy idle = idle();
    responses = 0;
    for (long sent = 0; responses < orders; ) {
      final long room = Math.min(window - (sent - responses), orders - sent);
      if (room > 0) {
        final int count = (int) Math.min(room, maxPerMessage);
        send(count, 0);
        sent += count;
      }
      idle.idle(client.pollEgress());
    }
  }
}

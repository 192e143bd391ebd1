package lockstep.aeron;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.archive.Archive;
import io.aeron.cluster.ClusterControl;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.status.SystemCounterDescriptor;
import java.io.File;
import java.io.IOException;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.NoOpLock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * One member of the cluster: media driver, archive, consensus module and service container, and the
 * functions that C++ calls on them.
 *
 * <p>Threads: start and stop run on the caller's thread; duty, append and snapshot on the sequencer
 * thread. This class starts two threads: one for the service, and the I/O thread, which runs runIo.
 * The I/O thread may also be the sequencer thread (aeron_threads.h).
 */
final class Node {
  private static final long RESOLVER_PAUSE_NS = 1_000_000_000;
  // The pauses of the thread of the service's Aeron client.
  private static final long CLIENT_PAUSE_NS = 100_000_000;
  private static final long CLIENT_PAUSE_IN_ELECTION_NS = 500_000;
  private static final long CLIENT_PAUSE_AT_START_NS = 2_000_000;

  // A result of awaitAdmission; see admission.h.
  private static final int NEVER_ADMITTED = 0;

  // Offsets in the block of longs that duty fills; see aeron_natives.h.
  private static final int ROLE = 0;
  private static final int ELECTION = 8;
  private static final int MODULE_STATE = 16;
  private static final int TERM = 24;
  private static final int LEADER = 32;
  private static final int COMMIT_POSITION = 40;
  private static final int READY = 48;
  private static final int SNAPSHOTS = 56;
  private static final int LOG_TERM = 64;
  private static final int LOG_POSITION = 72;
  private static final int NEWEST_TERM = 80;
  private static final int HEARTBEAT_AGE = 88;
  private static final int NAKS = 96;
  private static final int IS_OUTRUN = 104;
  private static final int RESIGNED_TERM = 112;
  private static final int BLOCK_BYTES = 120;

  private static MediaDriver driver;
  private static AtomicCounter naks;
  private static IoCycles io;
  private static Archive archive;
  private static ArchiveThreads archiveThreads; // null: the archive does not sync
  private static volatile CatalogFile catalog;
  private static RecordingLogFile recordingLog;
  private static ClusteredServiceContainer container;
  private static ConsensusModule module;
  private static AgentInvoker consensus;
  private static RaftRules rules;
  private static CatchUpTerm catchUpTerm;
  private static ElectionControl control;
  private static final Turn turn = new Turn();
  private static final JoinTimeout joinTimeout = new JoinTimeout();
  private static final LogTime logTime = new LogTime();
  private static final HelperIdle clientIdle = new HelperIdle(Node::clientPauseNs);
  private static ExchangeService service;
  private static Ingress ingress;
  private static volatile OwnSnapshot ownSnapshot; // the newest; null: none yet
  private static Thread ioThread;
  private static volatile boolean stopping;
  private static int memberId;
  private static volatile boolean isElecting = true;
  private static volatile boolean hasSeenLeader;
  // True if this process has been the leader since its first election. Aeron then closes all
  // sessions that it finds in the log, because they belonged to clients from before the cluster was
  // restarted.
  private static boolean leadsFromStart;
  private static boolean wasReady;
  private static long lastLostSession = ExchangeService.NO_SESSION;
  private static long sessionInUse = ExchangeService.NO_SESSION;
  private static long termInUse = -1;
  private static final UnsafeBuffer block = new UnsafeBuffer(0, 0);

  private Node() {}

  /** For the service: between duty cycles it waits until C++ signals work. */
  private static final class ServiceIdle extends StepIdle {
    private long beganNs = System.nanoTime();

    @Override
    public void idle(final int workCount) {
      if (workCount <= 0) {
        Natives.waitForCommits();
      }
    }

    @Override
    public void idle() {
      joinTimeout.checkService(System.nanoTime() - beganNs);
      super.idle();
    }

    @Override
    public void reset() {
      super.reset();
      beganNs = System.nanoTime();
    }
  }

  /** For the consensus module: it stops waiting for a service that has given up. */
  private static final class ModuleIdle extends StepIdle {
    @Override
    public void idle() {
      joinTimeout.checkModule();
      super.idle();
    }
  }

  /**
   * Staggers the members' candidacies, so that one candidate's vote request reaches the next member
   * before it requests votes itself. Otherwise they might split the vote and prolong the election.
   *
   * <p>The member after the last leader in the list starts immediately, so no time is lost after a
   * leader crash. Until this process has seen a leader, the steps are much longer, because nodes
   * that start together are slow.
   */
  private static final class StaggeredNomination extends Random {
    private static final long serialVersionUID = 1L;
    private final String[] members;
    private final int own;
    private final double step;
    private final long stepAtStartNs;

    StaggeredNomination(final Settings settings) {
      members = settings.text("member.ids").split(",");
      own = indexOf(memberId);
      // The consensus module multiplies this by half of its election time-out, so the step grows
      // with that time-out.
      step = settings.number("nomination.step.ns") / (settings.number("election.timeout.ns") / 2.0);
      stepAtStartNs = settings.number("nomination.step.at.start.ns");
    }

    private int indexOf(final int member) {
      for (int i = 0; i < members.length; i++) {
        if (Integer.parseInt(members[i]) == member) {
          return i;
        }
      }
      return -1;
    }

    @Override
    public double nextDouble() {
      final int leader = service.term() < 0 ? -1 : indexOf(service.leader());
      if (!hasSeenLeader || leader < 0) {
        return own * stepAtStartNs / (turn.electionTimeoutNs() / 2.0);
      }
      return (own - leader - 1 + members.length) % members.length * step;
    }
  }

  static void start(final String text) throws Exception {
    final Settings settings = new Settings(text);
    memberId = settings.integer("member");
    startDriver(settings);
    skipMissingSnapshots(settings);
    if (Natives.awaitAdmission() == NEVER_ADMITTED) {
      throw new IllegalStateException("stopped before it could take part");
    }
    startService(settings);
    startConsensus(settings);
  }

  private static ErrorHandler errors(final String source) {
    final AtomicLong quietUntilNs = new AtomicLong(System.nanoTime());
    return ex -> {
      // Aeron wraps the exception that explains a failed start.
      String text = ex + (ex.getCause() == null ? "" : ", because of " + ex.getCause());
      // While a tunnel is down, every datagram fails.
      if (text.contains("failed to send datagram")) {
        if (System.nanoTime() - quietUntilNs.get() < 0) {
          return;
        }
        quietUntilNs.set(System.nanoTime() + TimeUnit.SECONDS.toNanos(10));
        text += " (reported at most every 10 s)";
      }
      final boolean hasStoppedRecording = source.equals("archive") && isDiskError(ex);
      Natives.report(
          source + ": " + text + (hasStoppedRecording ? ". The disk has failed" : ""),
          hasStoppedRecording);
    };
  }

  /**
   * After a failed write or sync, the archive never records again, and may not tell the consensus
   * module. Subclasses of IOException stand for a missing file or a closed channel.
   */
  private static boolean isDiskError(final Throwable error) {
    return error != null && (error.getClass() == IOException.class || isDiskError(error.getCause()));
  }

  private static void startDriver(final Settings settings) throws ReflectiveOperationException {
    final DriverSockets sockets = new DriverSockets();
    final HelperIdle resolver = new HelperIdle(() -> RESOLVER_PAUSE_NS);
    driver =
        sockets.launch(
            QuietSockets.use(Contexts.driver(settings, errors("media driver")))
                .nameResolver(new KnownNames(settings.text("hosts").trim().split(" ")))
                .asyncExecutorIdleStrategy(resolver));
    naks = driver.context().systemCounters().get(SystemCounterDescriptor.NAK_MESSAGES_RECEIVED);
    final DriverTurns driverTurns = new DriverTurns(driver, resolver);
    if (settings.integer("file.sync") == 0) {
      archive = Archive.launch(Contexts.archive(settings, driverTurns, errors("archive")));
      final AgentInvoker cycles = archive.invoker();
      startIo(new IoCycles(driver, sockets, driverTurns, () -> runArchive(cycles)));
    } else {
      archiveThreads =
          new ArchiveThreads(
              driverTurns, settings.integer("log.port"), () -> isElecting, Node::pollCatalog);
      startIo(new IoCycles(driver, sockets, driverTurns, archiveThreads::runCycle));
      archive = archiveThreads.launch(settings, errors("archive"));
    }
    catalog = new CatalogFile(archive.context());
  }

  private static int runArchive(final AgentInvoker cycles) {
    if (cycles.isClosed()) {
      return -1;
    }
    pollCatalog();
    return cycles.invoke();
  }

  private static void pollCatalog() {
    if (catalog != null) {
      catalog.poll();
    }
  }

  private static void startIo(final IoCycles cycles) {
    io = cycles;
    ioThread = new Thread(Node::ioLoop, "aeron-io");
    ioThread.setDaemon(true);
    ioThread.start();
  }

  private static void ioLoop() {
    Natives.onIoThread();
    while (!stopping) {
      if (runIo() > 0) {
        Natives.wakeConsensus();
      } else {
        Natives.waitForIo();
      }
    }
  }

  /** Runs the driver and the archive. Returns their work count. */
  static int runIo() {
    return io.run(isElecting && hasSeenLeader);
  }

  /** Runs the driver and the archive, or wakes their thread. True: they have done some work. */
  static boolean advanceIo() {
    if (archiveThreads != null) {
      archiveThreads.wake();
    }
    if (Thread.currentThread() == ioThread) {
      return runIo() > 0;
    }
    Natives.wakeIo();
    clientIdle.wake(); // it passes the driver's events on to the service
    return false;
  }

  private static long clientPauseNs() {
    if (!hasSeenLeader) {
      return CLIENT_PAUSE_AT_START_NS;
    }
    return isElecting ? CLIENT_PAUSE_IN_ELECTION_NS : CLIENT_PAUSE_NS;
  }

  /** C++ keeps the state in files. Skips each snapshot record whose file is missing or damaged. */
  private static void skipMissingSnapshots(final Settings settings) {
    final File directory = new File(settings.text("cluster.dir"));
    if (!new File(directory, RecordingLog.RECORDING_LOG_FILE_NAME).exists()) {
      return;
    }
    try (RecordingLog log = new RecordingLog(directory, false)) {
      for (; ; ) {
        final RecordingLog.Entry latest = log.getLatestSnapshot(0);
        if (latest == null || Natives.hasSnapshot(latest.logPosition)) {
          checkLogFollows(latest == null ? 0 : latest.logPosition, settings);
          return;
        }
        Natives.report(
            "the snapshot at position " + latest.logPosition + " is skipped: it has no valid file",
            false);
        if (!log.invalidateLatestSnapshot()) {
          return;
        }
      }
    }
  }

  private static void checkLogFollows(final long snapshot, final Settings settings) {
    if (settings.number("log.start") > snapshot) {
      throw new IllegalStateException("no usable snapshot reaches the beginning of the log");
    }
  }

  private static void startService(final Settings settings) {
    service = new ExchangeService();
    final Aeron client =
        Aeron.connect(Contexts.client(settings, errors("service")).idleStrategy(clientIdle));
    container =
        ClusteredServiceContainer.launch(
            Contexts.service(settings, errors("service"))
                .aeron(client)
                .ownsAeronClient(true)
                .archiveContext(Contexts.localArchive(settings).idleStrategy(new StepIdle()))
                .clusteredService(service)
                .isRespondingService(false)
                .idleStrategySupplier(ServiceIdle::new)
                .threadFactory(
                    run ->
                        new Thread(
                            () -> {
                              Natives.onServiceThread();
                              run.run();
                            },
                            "engine"))
                .terminationHook(() -> Natives.report("the service has stopped", true)));
  }

  private static void startConsensus(final Settings settings) throws ReflectiveOperationException {
    final ErrorHandler errors = errors("consensus module");
    final Aeron client =
        Aeron.connect(
            Contexts.client(settings, errors)
                .useConductorAgentInvoker(true)
                .clientLock(NoOpLock.INSTANCE));
    final ConsensusModule.Context context =
        Contexts.consensus(settings, errors)
            .aeron(client)
            .ownsAeronClient(true)
            .errorCounter(
                client.addCounter(
                    AeronCounters.CLUSTER_CONSENSUS_MODULE_ERROR_COUNT_TYPE_ID, "Cluster Errors"))
            .archiveContext(Contexts.localArchive(settings).idleStrategy(new StepIdle()))
            .useAgentInvoker(true)
            .clusterClock(logTime)
            .idleStrategySupplier(ModuleIdle::new)
            .random(new StaggeredNomination(settings))
            .terminationHook(() -> Natives.report("the consensus module has stopped", true));
    module = ConsensusModule.launch(context);
    if (module.conductorAgentInvoker().isClosed()) {
      // The module has reported why. Its files are closed, and reading them would crash the
      // process.
      throw new IllegalStateException("the consensus module could not start");
    }
    rules = RaftRules.add(module, new CatchUpEnd(module, settings.number("log.term.bytes")));
    recordingLog = new RecordingLogFile(module.context());
    catchUpTerm = new CatchUpTerm(module);
    control = new ElectionControl(module, rules);
    consensus = module.conductorAgentInvoker();
    ingress = new Ingress(context.aeron(), settings.integer("ipc.term.bytes"), new StepIdle());
  }

  /** Keeps the consensus module's client alive without running the module. */
  static void rest() {
    module.context().aeron().conductorAgentInvoker().invoke();
  }

  /**
   * Runs one duty cycle of the consensus module and fills the block. -1: the module has stopped.
   */
  static int duty(final long blockAddress, final long turnAddress)
      throws ReflectiveOperationException {
    turn.wrap(turnAddress);
    logTime.beginTurn(turn.uncountedNs());
    control.beforeTurn(turn, isElecting);
    if (isElecting) {
      rules.correctPositions();
      catchUpTerm.beforeTurn();
    }
    int work = consensus.invoke();
    if (consensus.isClosed()) {
      return -1;
    }
    if (archiveThreads != null && isElecting && work > 0) {
      archiveThreads.wake();
    } else if (archiveThreads != null && control.hasAppended()) {
      archiveThreads.wakeRecorder();
    }
    final ConsensusModule.Context context = module.context();
    final long role = context.clusterNodeRoleCounter().get();
    final boolean hasElection =
        context.electionStateCounter().get() != ElectionState.CLOSED.code();
    final boolean hadElection = isElecting;
    isElecting = hasElection;
    if (hasElection && !hadElection) {
      clientIdle.wake();
    }
    final boolean leads = role == Cluster.Role.LEADER.code() && !hasElection;
    leadsFromStart |= leads && !hasSeenLeader;
    if (!hasElection && !hasSeenLeader) {
      hasSeenLeader = true;
    }
    final long term = context.leadershipTermIdCounter().get();
    // The service must have seen the beginning of this term in the log.
    final boolean caughtUp = service.term() == term;
    boolean ready = false;
    if (leads && caughtUp) {
      if (leadsFromStart) {
        leadsFromStart = false;
        lastLostSession = service.openSession();
      }
      sessionInUse = service.openSession();
      if (sessionInUse <= lastLostSession) {
        sessionInUse = ExchangeService.NO_SESSION;
      }
      termInUse = term;
      ready = sessionInUse != ExchangeService.NO_SESSION && ingress.isConnected();
      if (sessionInUse == ExchangeService.NO_SESSION) {
        work += ingress.connect();
      }
    } else if (!leads) {
      ingress.stopConnecting();
    }
    if (ready && !wasReady) {
      // Otherwise the module would find the ingress publication only at its next slow tick.
      while (context.aeron().conductorAgentInvoker().invoke() > 0) {
        work++;
      }
    }
    wasReady = ready;
    work += ingress.poll();
    if (ownSnapshot != null && !hasElection) {
      ownSnapshot.poll();
    }
    if (!hasElection) {
      recordingLog.poll();
    }
    block.wrap(blockAddress, BLOCK_BYTES);
    block.putLong(ROLE, role);
    block.putLong(ELECTION, context.electionStateCounter().get());
    block.putLong(MODULE_STATE, context.moduleStateCounter().get());
    block.putLong(TERM, term);
    block.putLong(LEADER, !hasElection && caughtUp ? service.leader() : -1);
    block.putLong(COMMIT_POSITION, context.commitPositionCounter().get());
    block.putLong(READY, ready ? 1 : 0);
    block.putLong(SNAPSHOTS, context.snapshotCounter().get());
    block.putLong(LOG_POSITION, control.logPosition());
    block.putLong(HEARTBEAT_AGE, logTime.timeNanos() - control.lastHeartbeatNs());
    block.putLong(NAKS, naks.get());
    block.putLong(IS_OUTRUN, leads && rules.hasMajorityBeyond(control.logPosition()) ? 1 : 0);
    block.putLong(RESIGNED_TERM, rules.resignedTerm());
    if (hadElection || hasElection) {
      block.putLong(LOG_TERM, control.logTerm());
      block.putLong(NEWEST_TERM, control.newestTerm());
    }
    return work;
  }

  static long append(final long address, final int length) {
    return ingress.append(address, length, termInUse, sessionInUse);
  }

  /** Requests a snapshot on all nodes. False: the leader cannot take one now. */
  static boolean snapshot() {
    return ClusterControl.ToggleState.SNAPSHOT.toggle(module.context().controlToggleCounter());
  }

  static void beginOwnSnapshot() {
    ownSnapshot = new OwnSnapshot(module.context(), service);
  }

  static void recordOwnSnapshot() throws Exception {
    ownSnapshot.record();
  }

  static void abandonOwnSnapshot() {
    ownSnapshot.abandon();
  }

  /** Removes whole segments of the recorded log before this position. Returns the new log start. */
  static long purge(final long position) throws IOException {
    try (RecordedLog log = recordedLog()) {
      log.purge(position);
      return log.start();
    }
  }

  /** Removes all traces of the snapshots before this position, and perhaps of purged terms. */
  static void forget(final long position, final boolean dropsTerms) throws Exception {
    try (RecordedLog log = recordedLog()) {
      log.purgeSnapshots(position);
      recordingLog.keepFrom(position, dropsTerms ? log.termsNeededFrom() : 0);
    }
    recordingLog.compact();
    catalog.compact();
  }

  /** See RecordedLog. */
  static long copyLog(final String directory, final long until, final long snapshotUntil)
      throws IOException {
    try (RecordedLog log = recordedLog()) {
      return log.copyTo(new File(directory), until, snapshotUntil);
    }
  }

  private static RecordedLog recordedLog() {
    return new RecordedLog(module.context(), archive.context().archiveDir());
  }

  /** Close the consensus module first: it must notify its followers while the driver still runs. */
  static void leave() {
    CloseHelper.quietClose(module);
    CloseHelper.quietClose(container);
  }

  static void stop(final long lingerNs) {
    final long until = System.nanoTime() + lingerNs;
    while (System.nanoTime() < until) {
      LockSupport.parkNanos(1_000_000);
    }
    if (archiveThreads != null) {
      archiveThreads.close();
    }
    stopping = true;
    try {
      ioThread.join();
    } catch (final InterruptedException ignored) {
      Thread.currentThread().interrupt();
    }
    CloseHelper.quietCloseAll(archive, driver);
  }
}

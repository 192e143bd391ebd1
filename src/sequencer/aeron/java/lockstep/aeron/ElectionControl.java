package lockstep.aeron;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.client.ClusterEvent;
import io.aeron.status.ReadableCounter;
import java.lang.reflect.Field;
import java.lang.reflect.Method;

/**
 * Applies the election decisions made in C++ (election_pacer.h, recovery_rule.h) to the consensus
 * module, and reads the log state on which they depend.
 *
 * <p>Threads: the sequencer thread.
 */
final class ElectionControl {
  // No member has this id. Appointing it as leader keeps this member from becoming a candidate.
  private static final int NOBODY = Integer.MAX_VALUE;

  private final ConsensusModule.Context context;
  private final RaftRules rules;
  private final CommitTimeout commitTimeout;
  private final Object agent;
  private final Field election;
  private final Field recorded;
  private final Object publisher;
  private final Field publication;
  private final Field heartbeatTimeout;
  private final Field heartbeatInterval;
  private final Field lastHeartbeat;
  private final Field endInElection;
  private final Field candidateTerm;
  private final Field absentLeader;
  private final Field slowTickDeadline;
  private final Method enterElection;
  private final Method failElection;
  private long heartbeatTimeoutNs;
  private long heartbeatIntervalNs;
  private long logPosition;
  private long appended;

  ElectionControl(final ConsensusModule module, final RaftRules rules)
      throws ReflectiveOperationException {
    context = module.context();
    this.rules = rules;
    agent = Internals.agentOf(module);
    election = Internals.field(agent.getClass(), "election");
    recorded = Internals.field(agent.getClass(), "appendPosition");
    publisher = Internals.valueOf(agent, "logPublisher");
    publication = Internals.field(publisher.getClass(), "publication");
    heartbeatTimeout = Internals.patchedLong(agent, "leaderHeartbeatTimeoutNs");
    heartbeatInterval = Internals.patchedLong(agent, "leaderHeartbeatIntervalNs");
    lastHeartbeat = Internals.field(agent.getClass(), "timeOfLastLogUpdateNs");
    enterElection = Internals.method(agent.getClass(), "enterElection", boolean.class, String.class);
    endInElection = Internals.field(election.getType(), "appendPosition");
    candidateTerm = Internals.mutable(election.getType(), "candidateTermId", long.class);
    absentLeader = Internals.mutable(election.getType(), "gracefulClosedLeaderId", int.class);
    slowTickDeadline = Internals.patchedLong(agent, "slowTickDeadlineNs");
    failElection = Internals.method(election.getType(), "handleError", long.class, Throwable.class);
    commitTimeout = new CommitTimeout(context, election.getType());
  }

  void beforeTurn(final Turn turn, final boolean isElecting) throws ReflectiveOperationException {
    if (heartbeatTimeoutNs != turn.heartbeatTimeoutNs()) {
      heartbeatTimeoutNs = turn.heartbeatTimeoutNs();
      heartbeatTimeout.setLong(agent, heartbeatTimeoutNs);
    }
    if (heartbeatIntervalNs != turn.heartbeatIntervalNs()) {
      heartbeatIntervalNs = turn.heartbeatIntervalNs();
      heartbeatInterval.setLong(agent, heartbeatIntervalNs);
    }
    // An election reads these two from the context whenever it needs them.
    context.electionTimeoutNs(isElecting && endsBallot() ? 0 : turn.electionTimeoutNs());
    context.leaderHeartbeatTimeoutNs(turn.stepTimeoutNs());
    if (isElecting) {
      applyFloor(turn);
    }
    if (isElecting || turn.exitedLeader() != Aeron.NULL_VALUE) {
      // Otherwise the module checks the heartbeat and hears from the driver only every 10 ms.
      slowTickDeadline.setLong(agent, 0);
    }
    if (turn.exitedLeader() != Aeron.NULL_VALUE && election.get(agent) != null) {
      // As after a leader's orderly stop, the canvass and the ballot end once all others agree.
      absentLeader.setInt(election.get(agent), turn.exitedLeader());
    }
    if (turn.givesUp()) {
      stepDown();
    } else if (isElecting && commitTimeout.hasExpired(election.get(agent), turn)) {
      abandonElection("the leader has sent no commit position");
    }
  }

  /**
   * Aeron's candidate waits out the ballot for a silent member, although a majority has voted for
   * it. A voter with a shorter time-out then asks for votes in a newer term, which spoils the ballot
   * and doubles only the candidate's time-out. So after one failed ballot, a majority wins at once.
   */
  private boolean endsBallot() throws IllegalAccessException {
    if (context.electionStateCounter().get() != ElectionState.CANDIDATE_BALLOT.code()) {
      return false;
    }
    final long term = candidateTerm.getLong(election.get(agent));
    return term > logTerm() + 1 && rules.hasWon(term);
  }

  private void applyFloor(final Turn turn) throws ReflectiveOperationException {
    rules.setFloor(turn.floorTerm(), turn.floorPosition(), turn.floorNewestTerm());
    final boolean mayStand = rules.reachesFloor(logTerm(), logPosition());
    context.appointedLeaderId(mayStand ? Aeron.NULL_VALUE : NOBODY);
    // This member may have voted in any term that another member knows.
    final long newest = turn.floorNewestTerm();
    final Object current = election.get(agent);
    if (current != null && candidateTerm.getLong(current) < newest) {
      context.nodeStateFile().proposeMaxCandidateTermId(newest, logPosition, SteadyClock.millis());
      candidateTerm.setLong(current, newest);
    }
  }

  private void stepDown() throws ReflectiveOperationException {
    if (election.get(agent) == null) {
      final boolean hangs = rules.hasMajorityBeyond(logPosition);
      if (hangs) {
        rules.resign(); // this member's election begins by waiting for the disk
      }
      final String why = hangs ? "its disk hangs" : "no majority records its entries";
      enterElection.invoke(agent, false, "the leader steps down: " + why);
    } else {
      abandonElection("no majority follows its winner");
    }
  }

  private void abandonElection(final String why) throws ReflectiveOperationException {
    failElection.invoke(
        election.get(agent),
        context.clusterClock().timeNanos(),
        new ClusterEvent("the election is abandoned: " + why));
  }

  /** When this leader last sent its commit position, or this follower last received one. */
  long lastHeartbeatNs() throws IllegalAccessException {
    return lastHeartbeat.getLong(agent);
  }

  /** Whether this leader's log has grown since the last call. */
  boolean hasAppended() throws IllegalAccessException {
    final long before = appended;
    appended = publication.get(publisher) instanceof Publication log ? log.position() : 0;
    return appended != before;
  }

  long logTerm() {
    final RecordingLog.Entry last = context.recordingLog().findLastTerm();
    return last == null ? Aeron.NULL_VALUE : last.leadershipTermId;
  }

  /** The end of the recorded log. */
  long logPosition() throws ReflectiveOperationException {
    if (recorded.get(agent) instanceof ReadableCounter counter) {
      logPosition = counter.get();
    } else if (election.get(agent) != null) {
      logPosition = endInElection.getLong(election.get(agent));
    }
    return logPosition;
  }

  long newestTerm() {
    return Math.max(context.nodeStateFile().candidateTerm().candidateTermId(), logTerm());
  }
}
